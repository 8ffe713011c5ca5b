import { isLinkHolder } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { newId } from "@/lib/platform/new-id"
import { handlingsWhere, mergedParts } from "../queries/handlings"
import { correctionDay, promisesTheSame } from "../rules/corrected"
import { opinionsMissingIn, sharingReply, textFor } from "../rules/merged"
import { owesReply, waitingRequest } from "../rules/state"
import { classesOf } from "../rules/words"
import type { HandlingActor, Reply } from "../schema/handling"
import type { ReplyInput, RowInput } from "../schema/inputs"
import { PROMISING_CLASS, REPLY_LIMITS } from "../schema/kinds"
import { correctDeadline, dropPromise, followPromise, followPromises, followReply } from "./follow"
import { auditHandling, checkTexts, dayOfEntry, type OpenHandling, onHandling } from "./open"
import { noteAnswered, tellAbout, tellOfLateOpinions } from "./tell"

const WRITTEN = ["replyClass", "text", "number", "signedBy", "contact"] as const

/** An opinion has neither a class nor a promise, whatever its form has sent. */
const forPart = ({ handling }: OpenHandling, input: ReplyInput): ReplyInput =>
  handling.part === "assisting" ? { ...input, replyClass: "", promise: "", promisedBy: "" } : input

const saysTheSame = (known: Reply, input: ReplyInput): boolean =>
  WRITTEN.every((field) => (known[field] ?? "") === input[field]) &&
  promisesTheSame(known, input) &&
  (input.day === "" || input.day === known.answeredOn)

/** Refusals: reply_class_missing, reply_signer_missing, reply_promise_missing, reply_promise_day, and those of `checkTexts`. */
function checkReply(
  { handling, settings }: OpenHandling,
  input: ReplyInput,
  day: string,
  known?: Reply,
): Outcome<null> {
  // A reply that is known only from a ledger can be corrected without its text.
  const isBare = known?.text === "" && input.text === ""
  const texts = checkTexts(
    { text: [input.text, REPLY_LIMITS.text], promise: [input.promise, REPLY_LIMITS.reason] },
    isBare ? [] : ["text"],
  )
  if (!texts.ok || handling.part === "assisting") return texts
  const offered = [...classesOf(settings.classes), known?.replyClass, isBare && ""]
  if (!offered.includes(input.replyClass)) return refuse({ code: "reply_class_missing", input: "replyClass" })
  if (!isBare && input.signedBy === "") return refuse({ code: "reply_signer_missing", input: "signedBy" })
  if (input.promise === "" && (input.promisedBy !== "" || (!isBare && input.replyClass === PROMISING_CLASS)))
    return refuse({ code: "reply_promise_missing", input: "promise" })
  if (input.promise !== "" && input.promisedBy < day)
    return refuse({ code: "reply_promise_day", input: "promisedBy", day })
  return accept(null)
}

/** Whether a reply can be written now. Refusals: unit_merged, reply_rated, reply_changed, reply_given, give_back_waiting. */
function checkMoment({ actor, handling }: OpenHandling, input: ReplyInput, known?: Reply): Outcome<null> {
  if (input.unit !== "" && input.unit !== handling.unitName)
    return refuse({ code: "unit_merged", was: input.unit, unit: handling.unitName })
  if (!known) {
    if (input.revision !== undefined) return refuse({ code: "reply_changed" })
    if (waitingRequest(handling)?.kind === "giveBack") return refuse({ code: "give_back_waiting" })
    const mayStillOpine = handling.part === "assisting" && handling.replies.length === 0
    return owesReply(handling) || mayStillOpine ? accept(null) : refuse({ code: "reply_given" })
  }
  if (known.result !== null && !(known.text === "" && !isLinkHolder(actor))) return refuse({ code: "reply_rated" })
  return input.revision === known.revision ? accept(null) : refuse({ code: "reply_changed" })
}

/** Makes, changes or removes the promise of a reply. Refuses promise_reported once it has a report or was carried. */
async function writePromise(
  open: OpenHandling,
  input: ReplyInput,
  day: string,
  known?: Reply,
): Promise<Outcome<unknown>> {
  const before = known?.promise
  const data = { text: input.promise, promisedBy: input.promisedBy }
  if (before ? before.text === data.text && before.promisedBy === data.promisedBy : input.promise === "")
    return accept(null)
  if (before && (before.reports.length > 0 || before.carriedTo))
    return refuse({ code: "promise_reported", input: "promise" })
  if (before && input.promise === "") return dropPromise(open, before)
  const { replyId } = input
  const row = await open.tx.replyPromise.upsert({ where: { replyId }, create: { ...data, replyId }, update: data })
  await correctDeadline(open, row.followUpId, row.promisedBy, open.words.t("follow.promiseCorrected"))
  return followPromise(open, { ...row, dueOn: row.promisedBy, reports: [], isReplaced: false }, day)
}

/** Follows a change of a part's replies. An assisting unit owes its opinion only until the lead unit has replied. */
async function followParts(open: OpenHandling, due?: string): Promise<Outcome<unknown>> {
  const { id, item, part } = open.handling
  const assisting = part === "lead" ? [{ suggestionId: item.id, part: "assisting", endedOn: "" }] : []
  for (const handling of await handlingsWhere(open.tx, { OR: [{ id }, ...assisting] })) {
    const followed = await followReply({ ...open, handling }, handling.id === id ? due : undefined)
    const promised = followed.ok ? await followPromises({ ...open, handling }) : followed
    if (!promised.ok) return promised
  }
  return accept(null)
}

/** Stores the reply of one part, or the correction of `known`. `missing`: the units whose opinion has not come. */
async function writeReply(
  open: OpenHandling,
  input: ReplyInput,
  missing: readonly string[],
  known?: Reply,
): Promise<Outcome<unknown>> {
  const { tx, handling, today, words } = open
  if (known && saysTheSame(known, input)) return accept(null)
  const possible = checkMoment(open, input, known)
  if (!possible.ok) return possible
  const round = known?.round ?? handling.replies.length + 1
  const day = dayOfEntry(open, input.day, handling.replies[round - 2]?.ratedOn ?? handling.handedOn, known?.answeredOn)
  const checked = day.ok ? checkReply(open, input, day.value, known) : day
  if (!checked.ok) return checked
  if (!known && missing.length > 0 && !input.withoutOpinions)
    return refuse({ code: "reply_opinions_missing", input: "withoutOpinions", names: missing })
  const answeredOn = day.ok ? day.value : today
  // The desk only mends what it has copied from a letter, which keeps its date.
  const correctedOn = isLinkHolder(open.actor) ? correctionDay(known, input, today) : known?.correctedOn
  const data = { ...pick(input, WRITTEN), answeredOn, correctedOn }
  const id = input.replyId
  if (known) await tx.suggestionReply.update({ where: { id }, data: { ...data, revision: { increment: 1 } } })
  else {
    const { unitName, dueOn } = handling
    const row = { ...data, id, assignmentId: handling.id, round, unitName, dueOn }
    const { count } = await tx.suggestionReply.createMany({ data: row, skipDuplicates: true })
    if (count === 0) return refuse({ code: "reply_changed" })
    await tx.handlingRequest.updateMany({
      where: { assignmentId: handling.id, decision: "waiting" },
      data: { decision: "refused", decidedOn: today, remark: words.t("request.lapsed") },
    })
  }
  const promised = await writePromise(open, input, answeredOn, known)
  const followed = promised.ok ? await followParts(open) : promised
  if (!followed.ok) return followed
  if (!known) await noteAnswered(open)
  await auditHandling(open, known ? "replies.correct" : "replies.reply", { after: { unit: handling.unitName } })
  if (handling.part !== "assisting" && input.text !== "")
    await tellAbout(open, known ? "corrected" : round > 1 ? "repliedAgain" : "replied")
  return accept(null)
}

/**
 * Takes a unit's reply or opinion, or a correction of one that is not rated yet, and tells every signer of a reply. Merged items each
 * get it as their own. Sent twice, it is taken once. Refusals: reply_opinions_missing, and those of `onHandling`, `dayOfEntry` and the checks above.
 */
export const saveReply = (actor: HandlingActor, given: ReplyInput, now: Date) =>
  onHandling<"replied" | "opined">(actor, "unit", given.assignmentId, now, async (open) => {
    const { tx, handling } = open
    const known = handling.replies.find(({ id }) => id === given.replyId)
    const sharing = sharingReply(handling, await mergedParts(tx, handling), known)
    const all = [handling, ...sharing]
    const input = { ...forPart(open, given), text: known?.text === given.text ? given.text : textFor(all, given.text) }
    const written = await writeReply(open, input, opinionsMissingIn(all), known)
    if (!written.ok) return written
    for (const other of sharing) {
      const [copy] = other.replies
      const number = input.numbers[other.id] ?? copy?.number ?? input.number
      const own = { ...input, number, replyId: copy?.id ?? newId(), revision: copy?.revision }
      const copied = await writeReply({ ...open, handling: other }, own, [], copy)
      if (!copied.ok) return copied
    }
    if (handling.part === "assisting" && !known)
      await tellOfLateOpinions(
        open,
        all.map(({ id }) => id),
      )
    return accept(handling.part === "assisting" ? ("opined" as const) : ("replied" as const))
  })

/** Removes the latest reply, which was entered by mistake; the unit owes it again. Refusals: reply_changed, reply_rated, promise_reported. */
export const removeReply = (actor: HandlingActor, { assignmentId, rowId }: RowInput, now: Date) =>
  onHandling<null>(actor, "nobody", assignmentId, now, async (open) => {
    const { tx, handling } = open
    const reply = handling.replies.at(-1)
    if (reply?.id !== rowId) return refuse({ code: "reply_changed" })
    if (reply.result !== null) return refuse({ code: "reply_rated" })
    if (reply.promise?.reports.length) return refuse({ code: "promise_reported" })
    const dropped = reply.promise ? await dropPromise(open, reply.promise) : accept(null)
    await tx.suggestionReply.delete({ where: { id: rowId } })
    const followed = dropped.ok ? await followParts(open, reply.dueOn) : dropped
    if (!followed.ok) return followed
    await auditHandling(open, "replies.remove", { before: { unit: reply.unitName } })
    if (handling.part !== "assisting" && reply.text !== "") await tellAbout(open, "removed")
    return accept(null)
  })
