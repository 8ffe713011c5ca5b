import { countPeriod } from "@/lib/core/office/rules/count-period"
import type { OwnDays } from "@/lib/core/office/schema"
import type { Counted } from "@/lib/core/office/schema/period"
import type { SuggestionSettings } from "@/lib/deputies/suggestions/schema/settings"
import type { Handling, HandlingRecord, HandlingRequest, Rated, Reply, ReplyPromise } from "../schema/handling"
import { type HandlingState, RATINGS, type Rating, type RequestKind } from "../schema/kinds"

/** The worse of attitude and result; null while there is no rating. */
export const ratingIn = ({ attitude, result }: Pick<Rated, "attitude" | "result">): Rating | null =>
  RATINGS.findLast((rating) => rating === attitude || rating === result) ?? null

export const isRejected = (rated: Rated | undefined): boolean =>
  rated !== undefined && ratingIn(rated) === "dissatisfied"

export const isHard = ({ requests }: HandlingRecord): boolean =>
  requests.some(({ kind, decision }) => kind === "hard" && decision === "granted")

export const waitingRequest = ({ requests, endedOn }: HandlingRecord): HandlingRequest | undefined =>
  endedOn === "" ? requests.find(({ decision }) => decision === "waiting") : undefined

type Answered = Pick<Reply, "round" | "answeredOn">

/** The latest of a part's replies replaces each earlier promise that did not stand as kept on its day. */
export function isReplaced(
  { round }: Answered,
  reports: readonly { isKept: boolean; result: string | null; ratedOn: string }[],
  replies: readonly Answered[],
): boolean {
  const last = replies.at(-1)
  if (!last || last.round === round) return false
  return !reports.some(
    ({ isKept, result, ratedOn }) => isKept && (result !== "dissatisfied" || ratedOn > last.answeredOn),
  )
}

/** The promises that hold, kept or open. */
export const promisesOf = ({ replies }: HandlingRecord): ReplyPromise[] =>
  replies.flatMap(({ promise }) => (promise && !promise.isReplaced ? promise : []))

/** The day on which the unit reported a promise as kept; null while it is open, or when the first signer disagrees. */
export function keptOn({ reports }: ReplyPromise): string | null {
  const last = reports.at(-1)
  return last?.isKept && !isRejected(last) ? last.reportedOn : null
}

export const isOpenPromise = (promise: ReplyPromise): boolean => !promise.isReplaced && keptOn(promise) === null

/** The first signer has rejected the latest report on it. */
export const isDisputed = (promise: ReplyPromise): boolean =>
  isOpenPromise(promise) && isRejected(promise.reports.at(-1))

export const isOverduePromise = (promise: ReplyPromise, today: string): boolean =>
  isOpenPromise(promise) && promise.dueOn < today

/** What a new reply would replace, as its form offers it for repeating. Null when no promise is open. */
export function promiseToRepeat(handling: HandlingRecord): Pick<ReplyPromise, "text" | "promisedBy"> | null {
  const open = promisesOf(handling).filter(isOpenPromise)
  const promisedBy = open
    .map(({ dueOn }) => dueOn)
    .sort()
    .at(-1)
  return promisedBy ? { text: open.map(({ text }) => text).join("\n"), promisedBy } : null
}

/** Whom to call, as the form of a new reply starts with it. */
export const lastContact = ({ replies }: HandlingRecord): string => replies.at(-1)?.contact ?? ""

export const isClosed = ({ followed }: HandlingRecord): boolean =>
  followed.some(({ state }) => state === "closed") &&
  followed.every(({ state }) => state === "closed" || state === "withdrawn")

/** Where a part stands once it has a reply that the deputy has not rejected. */
function answeredState(handling: HandlingRecord, last: Rated): HandlingState {
  const promises = promisesOf(handling)
  if (last.result === null) return isClosed(handling) ? "closedUnrated" : "toRate"
  if (promises.some((promise) => keptOn(promise) === null)) return "promised"
  if (promises.some(({ reports }) => reports.at(-1)?.result === null))
    return isClosed(handling) ? "closedUnrated" : "keptToRate"
  return handling.followed.some(({ state }) => state === "done") ? "toClose" : "done"
}

export function stateOf(handling: HandlingRecord): HandlingState {
  const last = handling.replies.at(-1)
  if (handling.endedOn !== "") return "ended"
  if (handling.part === "assisting" && last) return "opined"
  // Without a follow-up item it is known only from a ledger, which does not tell whether its opinion was given.
  if (handling.part === "assisting" && handling.followUpId === null) return "unrecorded"
  if (handling.part === "assisting" && handling.leadRepliedOn !== null) return "moot"
  if (!last) return waitingRequest(handling)?.kind === "giveBack" ? "givingBack" : "handling"
  return isRejected(last) ? "again" : answeredState(handling, last)
}

/** A reply or an opinion can be given now, whether or not it is owed. */
export const takesReply = (handling: HandlingRecord): boolean =>
  ["handling", "again", "moot", "unrecorded"].includes(stateOf(handling))

export const isSettled = (state: HandlingState): boolean => state === "done" || state === "closedUnrated"

/** The states of a unit that replies, the least advanced first. */
const PROGRESS: readonly HandlingState[] = [
  "givingBack",
  "again",
  "handling",
  "toRate",
  "promised",
  "keptToRate",
  "toClose",
  "closedUnrated",
  "done",
]

/** An item is as far as the last of the units that reply to it. */
export function stateOfItem(parts: readonly HandlingRecord[]): HandlingState | undefined {
  const states = parts.filter(isReplying).map(stateOf)
  return PROGRESS.find((state) => states.includes(state))
}

/** The opinion came after the lead unit's reply. On the same day its follow-up item tells, which that reply has withdrawn. */
export function isLateOpinion({ part, replies: [opinion], leadRepliedOn, followed }: HandlingRecord): boolean {
  if (part !== "assisting" || !opinion || leadRepliedOn === null) return false
  if (opinion.answeredOn !== leadRepliedOn) return opinion.answeredOn > leadRepliedOn
  return followed.some(({ state }) => state === "withdrawn")
}

/** 待评价: the part waits for the rating of its reply, or of a promise that is reported as kept. */
export const isToRate = (handling: HandlingRecord): boolean => ["toRate", "keptToRate"].includes(stateOf(handling))

/** The unit owes a reply or an opinion. A request to give the item back does not stop the clock. */
export const owesReply = (handling: HandlingRecord): boolean =>
  ["handling", "givingBack", "again"].includes(stateOf(handling))

export const isOverdue = (handling: Handling, today: string): boolean => owesReply(handling) && handling.dueOn < today

export type Warning = "overdue" | "promise.disputed" | "promise.late"

/** What is wrong with the promises of a part. */
export function promiseWarningsOf(handling: HandlingRecord, today: string): Warning[] {
  const promises = isReplying(handling) ? promisesOf(handling) : []
  const warnings: Warning[] = []
  if (promises.some(isDisputed)) warnings.push("promise.disputed")
  if (promises.some((promise) => isOverduePromise(promise, today))) warnings.push("promise.late")
  return warnings
}

/** What stands beside the state of a part, on screen and on paper. Each is the key of its words. */
export function warningsOf(handling: Handling, today: string): Warning[] {
  const ofPromises = promiseWarningsOf(handling, today)
  return isOverdue(handling, today) ? ["overdue", ...ofPromises] : ofPromises
}

/** The deadline that a ledger shows: that of the reply which is owed, or else of the latest. */
export const shownDue = (handling: Handling): string =>
  owesReply(handling) ? handling.dueOn : (handling.replies.at(-1)?.dueOn ?? handling.dueOn)

/** The deadline that is shown runs from a 不满意, whatever extension the first reply had. */
export const isSecondRound = ({ replies }: HandlingRecord): boolean => replies.some(isRejected)

/** The unit that replies to the deputy, as against one that assists or has lost the item. */
export const isReplying = ({ part, endedOn }: HandlingRecord): boolean => part !== "assisting" && endedOn === ""

/** The deadline that the office's periods give: from the last 不满意, or else from the hand-over. */
export function countedDeadline(
  handling: HandlingRecord,
  periods: SuggestionSettings["periods"],
  ownDays: OwnDays,
): Counted {
  const rejected = handling.replies.findLast(isRejected)
  if (rejected) return countPeriod(rejected.ratedOn, periods.secondReply, ownDays)
  const period = handling.part === "assisting" ? periods.assist : isHard(handling) ? periods.hardReply : periods.reply
  return countPeriod(handling.handedOn, period, ownDays)
}

/** Whether a promise stands in the ledger of a year. One that is open at the turn of the year is in the next, carried or not. */
export function standsInYear(promise: ReplyPromise, itemYear: number, year: number, today: string): boolean {
  if (year <= itemYear) return year === itemYear
  const lastOpenDay = keptOn(promise) ?? today
  return year <= Math.max(promise.carriedTo ?? 0, Number(lastOpenDay.slice(0, 4)))
}

/** The next year into which a promise can be carried. It is never one that is over. */
export const yearToCarryInto = ({ carriedTo }: ReplyPromise, itemYear: number, today: string): number =>
  Math.max((carriedTo ?? itemYear) + 1, Number(today.slice(0, 4)))

/** The requests that can be made now. Only the desk may enter one to give an item back after its period. */
export function possibleRequests(handling: HandlingRecord): RequestKind[] {
  if (stateOf(handling) !== "handling" || waitingRequest(handling)) return []
  return handling.part === "assisting" || isHard(handling) ? ["giveBack"] : ["giveBack", "hard"]
}

/** What this person may rate: nothing unless they are the first signer, else the latest reply and the latest report on each promise. */
export const ratableBy = (handling: HandlingRecord, personId: string): Rated[] =>
  handling.item.signers[0]?.personId === personId
    ? [...handling.replies.slice(-1), ...promisesOf(handling).flatMap(({ reports }) => reports.slice(-1))]
    : []

/** Nobody is asked to rate a reply that is known only from a ledger. */
export const awaitsRatingBy = (handling: HandlingRecord, personId: string): boolean =>
  ratableBy(handling, personId).some(({ result, text }) => result === null && text !== "")
