import { absentOf, type Presence } from "@/lib/core/presence/rules/at-meeting"
import { subjectsOf } from "@/lib/workflows/late-change/rules/record"
import { chairsOrSpeaks } from "@/lib/workflows/late-change/rules/sits-or-speaks"
import type { ChangeRecord } from "@/lib/workflows/late-change/schema/record"
import { keyOf } from "../schema"
import type { OpenAnswer } from "./answers"
import type { PlanPair } from "./compare"
import { type Late, movesChart, type Tie } from "./dependencies"
import { findLateSeats, withSeatsOf } from "./late-seats"

/** An answer goes with the roles that it will change, and with a new meeting or time that has caused it. */
const tieOfAnswer = (
  pair: PlanPair,
  presence: Presence,
  kind: "absence" | "return",
  { id, meetingIds }: OpenAnswer,
): Tie => [
  keyOf(kind, id),
  ...meetingIds.flatMap((meetingId) => {
    const was = pair.meetings.was.get(meetingId)
    const is = pair.meetings.is.get(meetingId)
    const startsAt = was?.startsAt ? new Date(was.startsAt) : null
    const isByMove = !was || absentOf([id], presence, { meetingId, startsAt }).length > 0 !== (kind === "absence")
    return [
      ...(is && chairsOrSpeaks(pair.is, is, id) ? [keyOf("roles", meetingId)] : []),
      ...(isByMove ? [keyOf("place", meetingId)] : []),
    ]
  }),
]

/** The meetings whose chair or agenda a late change has changed, or will give a new name. */
function recastBy({ was }: PlanPair, { what, subject, recastIds, toArrange }: ChangeRecord): string[] {
  if (what !== "details" || !toArrange) return recastIds
  return was.meetings.filter((meeting) => chairsOrSpeaks(was, meeting, subject.id)).map(({ id }) => id)
}

function tieOfRecord(pair: PlanPair, id: string, record: ChangeRecord): Tie {
  const { places, days, halls, ranks } = record
  const subjects = subjectsOf(record)
  return [
    keyOf("record", id),
    ...[...places.map(({ meetingId }) => meetingId), ...(days?.cancelledIds ?? [])].map((own) => keyOf("place", own)),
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
      ...absences.map((answer) => tieOfAnswer(pair, presence, "absence", answer)),
      ...returns.map((answer) => tieOfAnswer(pair, presence, "return", answer)),
    ],
    needs: charts.filter(({ isWhole }) => !isWhole).map(({ keys }) => keys),
    personIds: new Set([...records.flatMap(({ record }) => subjectsOf(record)), ...substituteIds]),
  }
}
