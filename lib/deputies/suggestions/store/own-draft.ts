import { writeAudit } from "@/lib/core/audit/store"
import { isMasked } from "@/lib/core/people/rules/masked-phone"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { deputiesOf } from "../queries/deputies"
import { suggestionSettingsOf } from "../queries/desk"
import { intakeOf, lockItems } from "../queries/items"
import { isWithAuthor } from "../rules/own-steps"
import { coSignersOf, leadOf } from "../rules/signers"
import { lengthFault, textMark, textOf } from "../rules/text"
import type { LinkedAuthor, OwnDraftInput } from "../schema/inputs"
import type { ListedDeputy } from "../schema/intake"
import type { Item } from "../schema/item"
import { movedOn, type Writing } from "./desk"
import { callToSign, endCallsToSign } from "./tell"
import { changesText, insertDraft, overwritesOthers, signerData, writeText } from "./texts"

/** Items that one deputy may bring in one intake, drafts included. */
export const MOST_OWN_ITEMS = 100

/** One deputy's writes take turns. Different deputies share no lock, so a rush before the deadline is not served in single file. */
export const takeAuthorsTurn = (tx: Tx, { personId }: LinkedAuthor): Promise<number> =>
  tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended(${`suggestions:${personId}`}, 0))`

/** Makes the co-signers those who are `invited`. Returns those who are new. Refusals: signer_not_listed, signer_mandate_ended. */
async function writeInvited(
  tx: Tx,
  item: Pick<Item, "id" | "signers">,
  invited: readonly string[],
  deputies: readonly ListedDeputy[],
): Promise<Outcome<ListedDeputy[]>> {
  const stays = coSignersOf(item).filter(
    ({ personId, answer }) => answer !== "declined" && invited.includes(personId ?? ""),
  )
  const coming: ListedDeputy[] = []
  for (const personId of invited.filter((id) => !stays.some((signer) => signer.personId === id))) {
    const deputy = deputies.find((listed) => listed.personId === personId)
    if (!deputy) return refuse({ code: "signer_gone", input: "invited" })
    if (!deputy.inOffice) return refuse({ code: "signer_mandate_ended", input: "invited", name: deputy.name })
    coming.push(deputy)
  }
  // Who has declined stays in sight until they are asked again.
  const going = coSignersOf(item).filter(
    (signer) => !stays.includes(signer) && (signer.answer !== "declined" || invited.includes(signer.personId ?? "")),
  )
  if (going.length > 0) await tx.suggestionSigner.deleteMany({ where: { id: { in: going.map(({ id }) => id) } } })
  const last = item.signers.at(-1)?.position ?? 0
  if (coming.length > 0)
    await tx.suggestionSigner.createMany({
      data: coming.map((deputy, at) => ({
        ...signerData(deputy),
        suggestionId: item.id,
        position: last + 1 + at,
        answer: "invited",
      })),
    })
  return accept(coming)
}

/** A signature is of one text, and of a suggestion or a motion. Only a motion may become a suggestion under its signers' names. */
const voidsSignatures = (item: Item, input: OwnDraftInput): boolean =>
  changesText(item, textOf(input)) || (item.kind === "suggestion" && input.kind === "motion")

/** Why a form cannot be written over the draft that is stored; null when it can. */
function draftFault(item: Item, author: LinkedAuthor, input: OwnDraftInput): Refusal | null {
  if (leadOf(item)?.personId !== author.personId) return { code: "no_such_suggestion" }
  if (!isWithAuthor(item)) return changesText(item, textOf(input)) ? movedOn(item).refusal : null
  if (overwritesOthers(item, textOf(input), input.seen)) return { code: "suggestion_changed_meanwhile" }
  const isSigned = coSignersOf(item).some(({ answer }) => answer === "signed")
  // What the page saves by itself never costs a signature.
  return isSigned && !input.invited && voidsSignatures(item, input) ? { code: "suggestion_is_signed" } : null
}

async function rewriteDraft(writing: Writing, item: Item, input: OwnDraftInput): Promise<void> {
  if (changesText(item, textOf(input))) await writeText(writing, item, textOf(input))
  if (!voidsSignatures(item, input)) return
  await writing.tx.suggestionSigner.updateMany({
    where: { suggestionId: item.id, answer: "signed" },
    data: { answer: "invited" },
  })
  const lapsed = coSignersOf(item).filter(
    ({ answer, personId }) => answer === "signed" && input.invited?.includes(personId ?? ""),
  )
  await callToSign(writing, { ...item, kind: input.kind, text: textOf(input) }, lapsed, ({ t }) => t("mail.signAgain"))
}

/**
 * Keeps a deputy's draft, and asks the co-signers. It is kept after the deadline too. Returns the mark of its text. Refusals:
 * no_such_suggestion, no_such_intake, author_mandate_ended, too_many_suggestions, motion_needs_session, and those of the functions above
 * and of `lengthFault`.
 */
export const saveOwnDraft = (author: LinkedAuthor, input: OwnDraftInput, now: Date) =>
  inTransaction<Outcome<string>>(async (tx) => {
    const writing = { tx, actor: author, now }
    const { itemId: id, intakeId, kind } = input
    // A number that the form showed masked stays as it is.
    const contact = isMasked(input.contact) ? undefined : input.contact
    const { personId } = author
    const text = textOf(input)
    await takeAuthorsTurn(tx, author)
    const [item] = await lockItems(tx, [id])
    const fault =
      (item && draftFault(item, author, input)) ?? lengthFault(text, (await suggestionSettingsOf(tx)).longestText)
    if (fault) return refuse(fault)
    // The form was sent twice, and the first has handed it in.
    if (item && !isWithAuthor(item)) return accept(textMark(text))
    const row = await tx.suggestionIntake.findUnique({ where: { id: intakeId } })
    const intake = row && intakeOf(row)
    const invited = input.invited && [...new Set(input.invited)].filter((other) => other !== personId)
    const deputies = (intake && (await deputiesOf(tx, intake, now, [personId, ...(invited ?? [])]))) ?? []
    const lead = deputies.find((deputy) => deputy.personId === personId)
    if (!intake || !lead) return refuse({ code: "no_such_intake", input: "intakeId" })
    if (!lead.inOffice) return refuse({ code: "author_mandate_ended" })
    if (kind === "motion" && intake.kind !== "session") return refuse({ code: "motion_needs_session", input: "kind" })
    if (item) await rewriteDraft(writing, item, input)
    else {
      const own = await tx.suggestionSigner.count({ where: { personId, position: 0, suggestion: { intakeId } } })
      if (own >= MOST_OWN_ITEMS) return refuse({ code: "too_many_suggestions", most: MOST_OWN_ITEMS })
      await insertDraft(writing, { id, intakeId, kind }, text, lead)
    }
    const isMoved = item && (item.intake.id !== intakeId || item.kind !== kind)
    await tx.suggestion.updateMany({
      where: { id },
      data: { intakeId, kind, contact, ...(isMoved ? { number: "", serial: null } : {}) },
    })
    const asked = invited ? await writeInvited(tx, item ?? { id, signers: [] }, invited, deputies) : accept([])
    if (!asked.ok) return asked
    const dropped = item?.signers.filter(({ personId }) => invited?.includes(personId ?? "") === false)
    await endCallsToSign(writing.tx, [{ id }], dropped ?? [])
    await callToSign(writing, { id, kind, intake, text }, asked.value, ({ t }) =>
      t("mail.invited", { name: lead.name }),
    )
    // Those who read the log do not read drafts, so it names no title.
    if (!item || asked.value.length > 0)
      await writeAudit(tx, author, { action: "suggestion.draft", subject: { kind: "suggestion", id, title: "" } })
    return accept(textMark(text))
  })
