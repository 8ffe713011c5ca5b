import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { isLinkHolder } from "@/lib/kernel/actor"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { stampOf } from "@/lib/kernel/zoned"
import { inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { deputiesOf, idsInOffice, personIdsOf } from "../queries/deputies"
import { lockItems } from "../queries/items"
import { ownSteps } from "../rules/own-steps"
import { coSignersOf, countFault, countMotion, isPastDeadline, signedBy, takesItems } from "../rules/signers"
import { partFault, textMark } from "../rules/text"
import type { LinkedAuthor, OwnStep, ownStepInput } from "../schema/inputs"
import { type Item, type Signer, STANDING_STATES } from "../schema/item"
import { endAssignments } from "./assign"
import { changeItems, itemSubject, leaveMerges, movedOn, type Writing } from "./desk"
import { takeAuthorsTurn } from "./own-draft"
import { aboutState, endCallsToSign, tellSigners } from "./tell"
import { twinFault } from "./texts"

type Input = z.output<typeof ownStepInput>
type Step = (writing: Writing, item: Item, signer: Signer, input: Input) => Promise<Outcome<null>>

/** Refuses what comes after the deadline of motions, or after the end of the intake, with the time. */
async function lateFault({ tx, now }: Writing, { kind, intake }: Item): Promise<Refusal | null> {
  const isLateMotion = kind === "motion" && isPastDeadline(intake, now)
  if (!isLateMotion && takesItems(intake, now)) return null
  const limit = isLateMotion ? intake.motionDeadline : intake.closesAt
  if (!limit) return { code: "no_such_intake" }
  const time = stampOf(limit, (await officeSettingsOf(tx)).zone)
  return { code: isLateMotion ? "motion_too_late" : "intake_closed", time }
}

const signature = (item: Item, now: Date) => ({
  answer: "signed",
  signedVersion: item.version,
  answeredAt: now,
  onPaper: false,
})

const handIn: Step = async (writing, item, lead) => {
  const { tx, now } = writing
  const early = partFault(item.kind, item.text) ?? (await lateFault(writing, item))
  if (early) return refuse(early)
  const inOffice = idsInOffice(await deputiesOf(tx, item.intake, now, personIdsOf([item])))
  const ended = signedBy(item).find(({ personId }) => !inOffice?.has(personId ?? ""))
  if (ended === lead) return refuse({ code: "author_mandate_ended" })
  if (ended) return refuse({ code: "signer_mandate_ended", input: "invited", name: ended.name })
  const count = item.kind === "motion" && countMotion({ ...item, handedInAt: now }, inOffice, now)
  const fault = (count && countFault(item.text.title, count)) || (await twinFault(tx, item, lead.personId))
  if (fault) return refuse(fault)
  await tx.suggestionSigner.updateMany({ where: { id: lead.id }, data: signature(item, now) })
  await changeItems(writing, "hand_in", [item], { state: "handedIn", handedInAt: now, reason: "" })
  return accept(null)
}

const sign: Step = async ({ tx, actor, now }, item, signer, { seen }) => {
  if (seen !== textMark(item.text)) return refuse({ code: "signed_text_changed" })
  const [deputy] = (await deputiesOf(tx, item.intake, now, personIdsOf([{ signers: [signer] }]))) ?? []
  if (!deputy?.inOffice) return refuse({ code: "author_mandate_ended" })
  await tx.suggestionSigner.updateMany({ where: { id: signer.id }, data: signature(item, now) })
  await endCallsToSign(tx, [item], [signer])
  const subject = { ...itemSubject(item), ...(item.state === "draft" ? { title: "" } : {}) }
  await writeAudit(tx, actor, { action: "suggestion.sign", subject, after: { version: item.version } })
  return accept(null)
}

const decline: Step = async (writing, item, { id, name, personId }) => {
  const { tx, actor, now } = writing
  await tx.suggestionSigner.updateMany({ where: { id }, data: { answer: "declined", answeredAt: now } })
  await endCallsToSign(tx, [item], [{ personId }])
  const subject = { ...itemSubject(item), ...(item.state === "draft" ? { title: "" } : {}) }
  await writeAudit(tx, actor, { action: "suggestion.decline", subject })
  await tellSigners(writing, item, item.signers.slice(0, 1), ({ t }) => t("mail.declined", { name }))
  return accept(null)
}

/** Withdrawing ends the handling. Those who signed are told, unless they did it. */
export async function withdrawItem(writing: Writing, item: Item, reason: string): Promise<Outcome<null>> {
  const { tx, actor, now } = writing
  const why = reason || wordsFor(DEFAULT_LOCALE, "suggestions")("withdrawnByAuthor")
  const ended = await endAssignments(tx, actor, { suggestionId: item.id }, why, now)
  if (!ended.ok) return ended
  await leaveMerges(tx, [item])
  await changeItems(writing, "withdraw", [item], { state: "withdrawn", reason }, { reason })
  const signers = signedBy(item).filter(({ position }) => position > 0 || !isLinkHolder(actor))
  await tellSigners(writing, item, signers, ({ t }) => t("mail.withdrawn"), aboutState(item))
  return accept(null)
}

/** The text stays as it is, and so do the signatures. A suggestion has a number of its own. */
export async function turnIntoSuggestion(writing: Writing, item: Item, reason: string): Promise<void> {
  const state = item.state === "accepted" ? "handedIn" : item.state
  const data = { kind: "suggestion", wasMotion: item.state !== "draft", state, number: "", serial: null, proposal: "" }
  await leaveMerges(writing.tx, [item])
  await changeItems(writing, "to_suggestion", [item], reason ? { ...data, reason } : data, { reason })
  const signers = signedBy(item).filter(({ position }) => position > 0 || !isLinkHolder(writing.actor))
  await tellSigners(writing, item, signers, ({ t }) => t("mail.toSuggestion"))
}

const STEPS: Readonly<Record<OwnStep, Step>> = {
  handIn,
  sign,
  decline,
  withdraw: (writing, item, _, { reason }) => withdrawItem(writing, item, reason),
  takeBack: async (writing, item) => {
    await changeItems(writing, "take_back", [item], { state: "draft", handedInAt: null, enteredBy: "" })
    return accept(null)
  },
  toSuggestion: async (writing, item) => {
    await turnIntoSuggestion(writing, item, "")
    return accept(null)
  },
  delete: async (writing, item) => {
    const { tx, actor } = writing
    await tx.suggestion.deleteMany({ where: { id: item.id } })
    await endCallsToSign(writing.tx, [item])
    await writeAudit(tx, actor, { action: "suggestion.delete", subject: { ...itemSubject(item), title: "" } })
    const signers = coSignersOf(item).filter(({ answer }) => answer === "signed")
    await tellSigners(writing, item, signers, ({ t }) => t("mail.withdrawn"), aboutState(item))
    return accept(null)
  },
}

/** Whether a step has been made already, so that a second press changes nothing. */
function isMade(step: OwnStep, { state, kind }: Item, { answer, position }: Signer): boolean {
  const made: Record<OwnStep, boolean> = {
    handIn: position === 0 && STANDING_STATES.includes(state),
    takeBack: position === 0 && state === "draft",
    toSuggestion: position === 0 && kind === "suggestion",
    withdraw: position === 0 && state === "withdrawn",
    delete: false,
    sign: answer === "signed",
    decline: answer === "declined",
  }
  return made[step]
}

/**
 * Makes one of a deputy's steps (rules/own-steps.ts). `now` is when the request arrived: it alone decides what is in time. Refusals:
 * no_such_suggestion, suggestion_moved_on, motion_too_late, intake_closed, signed_text_changed, author_mandate_ended,
 * signer_mandate_ended, suggestion_sent_twice, and those of `partFault` and `countFault`.
 */
export const takeOwnStep = (author: LinkedAuthor, input: Input, now: Date) =>
  inTransaction<Outcome<null>>(async (tx) => {
    const writing = { tx, actor: author, now }
    await takeAuthorsTurn(tx, author)
    const [item] = await lockItems(tx, [input.itemId], { signers: { some: { personId: author.personId } } })
    const signer = item?.signers.find(({ personId }) => personId === author.personId)
    if (!item || !signer) return input.step === "delete" ? accept(null) : refuse({ code: "no_such_suggestion" })
    if (isMade(input.step, item, signer)) return accept(null)
    if (signer.answer === "declined") return refuse({ code: "no_such_suggestion" })
    if (ownSteps(item, author.personId, now).includes(input.step))
      return STEPS[input.step](writing, item, signer, input)
    const late = item.kind === "motion" && (await lateFault(writing, item))
    return late ? refuse(late) : movedOn(item)
  })
