import type { Prisma } from "@/lib/generated/prisma/client"
import type { Refusal } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { HANDED_IN } from "../queries/filters"
import { readItems } from "../queries/items"
import { searchTerms } from "../rules/terms"
import { isSameText, textMark } from "../rules/text"
import type { ListedDeputy } from "../schema/intake"
import type { Item, ItemText } from "../schema/item"
import type { Writing } from "./desk"

export type NamedSigner = Pick<ListedDeputy, "name" | "delegation"> & { readonly personId: string | null }

export const signerData = ({ personId, name, delegation }: NamedSigner): NamedSigner => ({ personId, name, delegation })

type NewItem = Pick<Prisma.SuggestionUncheckedCreateInput, "id" | "intakeId" | "kind" | "enteredBy">

/** Makes a draft with its first text. Its first signer signs when it is handed in. */
export async function insertDraft({ tx, actor, now }: Writing, item: NewItem, text: ItemText, lead: NamedSigner) {
  await tx.suggestion.create({
    data: {
      ...item,
      ...searchTerms(text),
      state: "draft",
      title: text.title,
      texts: { create: { ...text, version: 1, byName: actor.name, at: now } },
      signers: { create: { ...signerData(lead), position: 0, answer: "invited" } },
    },
    select: { id: true },
  })
}

export const changesText = (item: Item, text: ItemText): boolean => textMark(item.text) !== textMark(text)

/** Whether somebody else has changed the text since a form began with `seen`, and the form would overwrite that. */
export const overwritesOthers = (item: Item, text: ItemText, seen: string): boolean =>
  changesText(item, text) && seen !== textMark(item.text)

/** Gives an item this text, and returns the number of its version. A version that anybody has signed is never written over. */
export async function writeText({ tx, actor, now }: Writing, item: Item, text: ItemText): Promise<number> {
  const isSigned = item.state !== "draft" && item.state !== "sentBack"
  const isKept = isSigned || item.signers.some(({ signedVersion }) => signedVersion === item.version)
  const version = isKept ? item.version + 1 : item.version
  const key = { suggestionId: item.id, version }
  const values = { ...text, byName: actor.name, at: now }
  await tx.suggestionText.upsert({
    where: { suggestionId_version: key },
    create: { ...key, ...values },
    update: values,
  })
  await tx.suggestion.updateMany({ where: { id: item.id }, data: { ...searchTerms(text), title: text.title, version } })
  return version
}

/** Refuses an item whose first signer, `personId`, has handed in the same text already in its year; null otherwise. */
export async function twinFault(
  tx: Tx,
  item: Pick<Item, "id" | "intake" | "text">,
  personId: string | null,
): Promise<Refusal | null> {
  if (!personId) return null
  const others = await readItems(tx, {
    ...HANDED_IN,
    id: { not: item.id },
    intake: { year: item.intake.year },
    signers: { some: { personId, position: 0 } },
  })
  const twin = others.find(({ text }) => isSameText(text, item.text))
  return twin ? { code: "suggestion_sent_twice", title: twin.text.title } : null
}
