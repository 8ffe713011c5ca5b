import { keptCancellations } from "@/lib/core/meetings/rules/stand-ins"
import { absentOf, type Presence } from "@/lib/core/presence/rules/at-meeting"
import { subjectsOf } from "@/lib/workflows/late-change/rules/record"
import { chairsOrSpeaks } from "@/lib/workflows/late-change/rules/sits-or-speaks"
import type { ChangeRecord } from "@/lib/workflows/late-change/schema/record"
import { keyOf } from "../schema"
import type { OpenAnswer } from "./answers"
import type { PlanPair } from "./compare"
import { type Late, movesChart, type Tie } from "./dependencies"
import { findLateSeats, withSeatsOf } from "./late-seats"

/**
 * An answer goes with the roles that it will change. It goes with new meetings or times only where they are its whole cause, so that
 * somebody's leave publishes no move. `isRecorded`: a late change has entered it.
 */
function tieOfAnswer(
  pair: PlanPair,
  presence: Presence,
  kind: "absence" | "return",
  { id, meetingIds }: OpenAnswer,
  isRecorded: boolean,
): Tie {
  const isByMove = (meetingId: string): boolean => {
    const was = pair.meetings.was.get(meetingId)
    const startsAt = was?.startsAt ? new Date(was.startsAt) : null
    return !was || absentOf([id], presence, { meetingId, startsAt }).length > 0 !== (kind === "absence")
  }
  const hasRole = (meetingId: string): boolean => {
    const meeting = pair.meetings.is.get(meetingId)
    return meeting !== undefined && chairsOrSpeaks(pair.is, meeting, id)
  }
  const causes = !isRecorded && meetingIds.every(isByMove) ? meetingIds : []
  return [
    keyOf(kind, id),
    ...meetingIds.filter(hasRole).map((meetingId) => keyOf("roles", meetingId)),
    ...causes.map((meetingId) => keyOf("place", meetingId)),
  ]
}

/** The meetings whose chair or agenda a late change has changed, or will give a new name. */
function recastBy({ was }: PlanPair, { what, subject, recastIds, toArrange }: ChangeRecord): string[] {
  if (what !== "details" || !toArrange) return recastIds
  return was.meetings.filter((meeting) => chairsOrSpeaks(was, meeting, subject.id)).map(({ id }) => id)
}

function tieOfRecord(pair: PlanPair, id: string, record: ChangeRecord): Tie {
  const { places, days, halls, ranks, answers } = record
  const cancelledIds = [
    ...(days?.cancelledIds ?? []),
    ...keptCancellations.parse(answers.find(({ by }) => by === "meetings.speakerless")?.kept),
  ]
  const subjects = subjectsOf(record)
  return [
    keyOf("record", id),
    ...[...places.map(({ meetingId }) => meetingId), ...cancelledIds].map((own) => keyOf("place", own)),
    ...recastBy(pair, record).map((meetingId) => keyOf("roles", meetingId)),
    ...halls.map(({ meetingId }) => keyOf("seats", meetingId)),
    ...[...subjects, ...ranks.map(({ participationId }) => participationId)].map((who) => keyOf("person", who)),
    ...subjects.flatMap((who) => [keyOf("absence", who), keyOf("return", who)]),
    ...(days ? [keyOf("event")] : []),
  ]
}

type Happened = {
  readonly records: readonly { readonly id: string; readonly record: ChangeRecord }[]
  readonly absences: readonly OpenAnswer[]
  readonly returns: readonly OpenAnswer[]
  readonly substituteIds: readonly string[]
  readonly presence: Presence
}

/**
 * How late changes and answers belong to the other parts. A chart goes with those that have moved people in it, unless it
 * has further changes that can wait. Those then need them.
 */
export function findLateTies(pair: PlanPair, { records, absences, returns, substituteIds, presence }: Happened): Late {
  const all = findLateSeats(
    pair,
    records.map(({ record }) => record),
    returns,
  )
  const subjectIds = records.flatMap(({ record }) => subjectsOf(record))
  const each = [
    ...records.map(({ id, record }) => ({ key: keyOf("record", id), seats: findLateSeats(pair, [record], []) })),
    ...returns.map((answer) => ({ key: keyOf("return", answer.id), seats: findLateSeats(pair, [], [answer]) })),
  ]
  const charts = each.flatMap(({ key, seats }) =>
    [...seats].flatMap(([meetingId, ids]) => {
      const reseated = pair.reseatedAt(meetingId)
      if (movesChart(pair, meetingId) || !reseated.some((who) => ids.has(who))) return []
      const lateIds = all.get(meetingId) ?? ids
      const isWhole = reseated.every((who) => lateIds.has(who)) || withSeatsOf(pair, meetingId, lateIds) === null
      return { keys: [keyOf("seats", meetingId), key] as const, isWhole }
    }),
  )
  return {
    ties: [
      ...records.map(({ id, record }) => tieOfRecord(pair, id, record)),
      ...charts.filter(({ isWhole }) => isWhole).map(({ keys }) => keys),
      ...absences.map((answer) => tieOfAnswer(pair, presence, "absence", answer, subjectIds.includes(answer.id))),
      ...returns.map((answer) => tieOfAnswer(pair, presence, "return", answer, subjectIds.includes(answer.id))),
    ],
    needs: charts.filter(({ isWhole }) => !isWhole).map(({ keys }) => keys),
    personIds: new Set([...subjectIds, ...substituteIds]),
  }
}
