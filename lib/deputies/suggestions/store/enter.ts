import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { searchTerms } from "../rules/terms"
import type { ItemKind, ItemText, UnitPart } from "../schema/item"

/** A whole item that was handled outside the product. */
export type EnteredItem = {
  readonly intakeId: string
  readonly kind?: ItemKind
  /** As it is written in the ledger. No other item of its intake and kind may have it. */
  readonly number: string
  readonly text: Pick<ItemText, "title"> & Partial<ItemText>
  readonly subject?: string
  readonly delegation?: string
  readonly isOpen?: boolean
  readonly contact?: string
  readonly keptColumns?: KeptColumns
  /** Of one that the desk has still to complete or to check. */
  readonly state?: "draft" | "handedIn"
  /** The first is 领衔代表. */
  readonly signers: readonly { personId: string | null; name: string; delegation?: string }[]
  readonly handedInAt: Date
  /** An ISO day; "" = it is accepted, and still to be handed over. */
  readonly handedOverOn: string
  readonly units: readonly { unitId: string | null; unitName: string; part: UnitPart; followUpId?: string }[]
}

/** The figure of a written number, by which it is sorted: 12 of 第012号. */
export const serialOf = (number: string): number | null => {
  const figure = number.normalize("NFKC").match(/\d+/g)?.at(-1)
  return figure && figure.length <= 9 ? Number(figure) : null
}

/** The intake of this title and year, which is made if there is none. The caller has checked the right. */
export async function ledgerIntake(tx: Tx, intake: { title: string; year: number }): Promise<string> {
  const known = await tx.suggestionIntake.findFirst({ where: intake, select: { id: true } })
  return (known ?? (await tx.suggestionIntake.create({ data: { ...intake, kind: "ledger" } }))).id
}

/**
 * Writes whole items in the caller's transaction, with four statements however many they are. It opens no follow-up item and tells
 * nobody. The caller has checked the right, and writes the audit rows. Returns the ids in the order given.
 */
export async function enterItems(
  tx: Tx,
  enteredBy: string,
  items: readonly EnteredItem[],
): Promise<{ id: string; assignmentIds: string[] }[]> {
  // Drafts are listed by id, and ids of one millisecond come in no order.
  const ids = items.map(() => newId()).sort()
  const rows = items.map((item, at) => ({
    ...item,
    id: ids[at] ?? newId(),
    text: { cause: "", grounds: "", plan: "", ...item.text },
    units: item.units.map((unit) => ({ ...unit, id: newId() })),
  }))
  await tx.suggestion.createMany({
    data: rows.map(({ text, signers: _, units: __, kind = "suggestion", ...item }) => ({
      ...item,
      ...searchTerms(text),
      kind,
      enteredBy,
      title: text.title,
      serial: serialOf(item.number),
      state: item.state ?? (item.handedOverOn ? "handedOver" : "accepted"),
      handedInAt: item.state === "draft" ? null : item.handedInAt,
    })),
  })
  await tx.suggestionText.createMany({
    data: rows.map(({ id, text, handedInAt }) => ({ ...text, suggestionId: id, version: 1, at: handedInAt })),
  })
  const signed = { answer: "signed", signedVersion: 1, onPaper: true }
  await tx.suggestionSigner.createMany({
    data: rows.flatMap(({ id, signers, handedInAt }) =>
      signers.map((signer, position) => ({ ...signer, ...signed, suggestionId: id, position, answeredAt: handedInAt })),
    ),
  })
  await tx.suggestionAssignment.createMany({
    data: rows.flatMap(({ id, units, handedOverOn }) =>
      units.map((unit) => ({ ...unit, suggestionId: id, handedOn: handedOverOn })),
    ),
  })
  return rows.map(({ id, units }) => ({ id, assignmentIds: units.map((unit) => unit.id) }))
}
