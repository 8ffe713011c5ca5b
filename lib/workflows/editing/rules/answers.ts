import type { Touched } from "@/lib/core/guest-list/schema"
import { netChanges } from "@/lib/core/undo-steps/rules/rows"
import type { RowChange } from "@/lib/core/undo-steps/schema/rows"
import { isSame } from "@/lib/kernel/same"

const TABLES = ["QuestionAnswer", "QuestionOption", "Presence", "Participation"]

const netOf = (noted: readonly RowChange[]): RowChange[] =>
  netChanges(
    noted.filter(({ table }) => TABLES.includes(table)),
    () => ["id"],
  )

const idsIn = (changes: readonly RowChange[], column: string): string[] => [
  ...new Set(
    changes.flatMap(({ was, becomes }) => [(becomes ?? was)?.[column]].filter((id) => typeof id === "string")),
  ),
]

/** What may free or take a place, or keep somebody's guests away. Null if nothing does. */
export function findTouched(noted: readonly RowChange[]): Touched | null {
  const net = netOf(noted)
  const of = (table: string): RowChange[] => net.filter((change) => change.table === table)
  const leave = of("Presence").filter(({ was, becomes }) =>
    [was, becomes].some((row) => row?.answer === "LEAVE" && row.decision === "APPROVED"),
  )
  const listing = of("Participation").filter(
    ({ was, becomes }) => was && becomes && was.listedUntil !== becomes.listedUntil,
  )
  const optionIds = [...idsIn(of("QuestionAnswer"), "optionId"), ...idsIn(of("QuestionOption"), "id")]
  const participationIds = [...idsIn(leave, "participationId"), ...idsIn(listing, "id")]
  // A new answer whose wait has been decided already, as in an exchange of places, is not queued again.
  const decided = new Set(noted.filter(({ was, becomes }) => was && becomes).map(({ was }) => was?.id))
  const newAnswerIds = idsIn(
    of("QuestionAnswer").filter(({ was, becomes }) => !was && !decided.has(becomes?.id)),
    "id",
  )
  return optionIds.length + participationIds.length > 0 ? { optionIds, participationIds, newAnswerIds } : null
}

/** `participationIds`: whose sessions may differ. `turnedIds`: the answers that have got a place, or lost it. `queuedIds`: new ones that wait. */
export type Answered = Readonly<
  Record<"participationIds" | "optionIds" | "turnedIds" | "queuedIds", readonly string[]>
> & {
  readonly hasDays: boolean
}

/** The people whose leave an edit has ended. */
export const findReturning = (noted: readonly RowChange[]): string[] =>
  idsIn(
    netOf(noted).filter(
      ({ table, was, becomes }) =>
        table === "Presence" &&
        was?.answer === "LEAVE" &&
        was.decision === "APPROVED" &&
        !was.endedAt &&
        (!becomes || becomes.endedAt),
    ),
    "participationId",
  )

/** How an edit has changed choices and days. Null if it has not. */
export function findAnswered(noted: readonly RowChange[]): Answered | null {
  const net = netOf(noted)
  const answers = net.filter(
    ({ table, was, becomes }) => table === "QuestionAnswer" && (becomes ?? was)?.optionId && !isSame(was, becomes),
  )
  const days = net.filter(
    ({ table, was, becomes }) =>
      table === "Participation" && was && becomes && !isSame(was.absentDays, becomes.absentDays),
  )
  if (answers.length + days.length === 0) return null
  const returning = findReturning(noted)
  return {
    participationIds: [...new Set([...idsIn(answers, "participationId"), ...idsIn(days, "id")])],
    optionIds: idsIn(answers, "optionId"),
    queuedIds: idsIn(
      answers.filter(({ was, becomes }) => !was && becomes?.isWaiting),
      "id",
    ),
    turnedIds: idsIn(
      // Somebody who comes after all did not know that they had given up a place.
      answers.filter(({ was, becomes }) => was && becomes && !returning.includes(String(was.participationId))),
      "id",
    ),
    hasDays: days.length > 0,
  }
}

/** The people whose replies an edit has changed, and the events whose lists. Either may free a place at the event. */
export function findReplying(noted: readonly RowChange[]): Readonly<Record<"participationIds" | "eventIds", string[]>> {
  const of = (table: string): RowChange[] => noted.filter((change) => change.table === table)
  return {
    participationIds: idsIn([...of("Presence"), ...of("QuestionAnswer")], "participationId"),
    eventIds: idsIn(of("Participation"), "eventId"),
  }
}

/** The ids of the answers that an edit has begun with a yes, or ended with a return. */
export const findJoining = (noted: readonly RowChange[]): string[] =>
  idsIn(
    netOf(noted).filter(
      ({ table, was, becomes }) =>
        table === "Presence" && (was ? was.answer === "LEAVE" && becomes?.endedAt : becomes?.answer === "ATTEND"),
    ),
    "id",
  )
