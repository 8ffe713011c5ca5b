import type { Bar } from "@/lib/core/presence/schema"
import { isOfPlace } from "../schema"
import type { ChangeLines } from "../schema/lines"
import type { Answered, ChangeRecord } from "../schema/record"
import { newcomersOf } from "./before"
import { changeAt, type LateSeatChange } from "./touched"

/** What has happened, with whatever else is known of it. */
export type Facts = Pick<ChangeRecord, "what" | "subject"> & Partial<ChangeRecord>

/** The record of a change from which nothing has followed yet. */
export const recordOf = (facts: Facts): ChangeRecord => ({
  format: 3,
  reason: "",
  approvedBy: "",
  newcomer: null,
  presenceId: null,
  standingLeaveId: null,
  wasRequest: false,
  bar: null,
  details: null,
  group: null,
  newGroupId: null,
  ranks: [],
  places: [],
  meetings: [],
  seats: [],
  halls: [],
  closed: [],
  hadBlockers: [],
  answers: [],
  told: [],
  recastIds: [],
  planMarks: {},
  undo: null,
  toArrange: {},
  ...facts,
})

type Arranged = Pick<ChangeRecord, "recastIds" | "planMarks" | "answers" | "told"> & {
  readonly lines: ChangeLines
  readonly change: LateSeatChange
}

/** What is still worth a look after an absence has been followed, the review has said again. Whom to call stays. */
const withoutWarnings = (answer: Answered["answers"][number]): Answered["answers"][number] =>
  answer.atOnce ? { ...answer, lines: answer.lines.filter(({ key, tone }) => !tone || key === "toCall") } : answer

/** A record with all that has followed: enough to read it later, and to take it back. */
export const withArrangement = (
  { toArrange: _, ...record }: ChangeRecord,
  { lines, change, answers, ...done }: Arranged,
): ChangeRecord => ({
  ...record,
  ...done,
  answers: [...answers, ...record.answers.map(withoutWarnings)],
  meetings: [...lines.meetings],
  seats: lines.seats.flatMap(({ meetingId, title, startsAt, planId, strip, cards }) =>
    cards.length === 0 ? [] : { meetingId, title, startsAt, planId, strip, cards: [...cards] },
  ),
  halls: [...lines.halls],
  closed: lines.seats.flatMap(({ meetingId, planId, method }) =>
    method === "none" ? [] : changeAt(change, meetingId).broken.map((seatId) => ({ planId, seatId })),
  ),
})

/** The id of the Presence row that an absence is about. */
export const leaveIdOf = ({ presenceId, standingLeaveId }: ChangeRecord): string | null => presenceId ?? standingLeaveId

/** The key of the word that names a change. */
export const headingOf = ({ what, bar }: ChangeRecord): ChangeRecord["what"] | Bar => bar ?? what

/** The ids of the meetings that these changes have moved. */
export const movedBy = (records: readonly ChangeRecord[]): Set<string> =>
  new Set(records.flatMap(({ places }) => places.map(({ meetingId }) => meetingId)))

/** The participation ids of those whom a change is about. */
export const subjectsOf = (record: ChangeRecord): string[] => [
  ...(isOfPlace(record.what) ? [] : [record.subject.id]),
  ...newcomersOf(record),
]

/** Participation ids of those the change is about, and of those whose cards are touched. */
export const peopleNamed = (record: ChangeRecord): string[] => [
  ...new Set([
    ...subjectsOf(record),
    ...record.seats.flatMap(({ cards }) => cards.map((card) => card.participationId)),
  ]),
]

/** A change as its undo goes: meetings and cards from where they are to where they were, and the answers to the undo. */
export const wayBack = (record: ChangeRecord): ChangeRecord => ({
  ...record,
  ...(record.undo ?? { answers: [], told: [] }),
  halls: [],
  places: record.places.map(({ was, is, ...line }) => ({ ...line, was: is, is: was })),
  seats: record.seats.map(({ strip, cards, ...line }) => ({
    ...line,
    strip: strip && { ...strip, before: strip.after, after: strip.before },
    cards: cards.map(({ from, to, ...card }) => ({ ...card, from: to, to: from })),
  })),
})
