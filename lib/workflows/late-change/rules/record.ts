import type { Absence, Named } from "@/lib/core/contracts/change"
import type { Bar } from "@/lib/core/presence/schema"
import type { SeatChange } from "@/lib/seating/schema/change"
import type { Touched } from "@/lib/workflows/publishing/rules/limited"
import type { WhatHappened } from "../schema"
import { isOfPlace } from "../schema"
import type { ChangeLines } from "../schema/lines"
import type { ChangeRecord } from "../schema/record"
import { resolveId } from "./suppose"

type Written = Pick<
  ChangeRecord,
  "presenceId" | "ranks" | "details" | "group" | "hadBlockers" | "planMarks" | "answers" | "told" | "furtherIds"
> & {
  newcomerId: string | null
}

type Worked = Pick<ChangeRecord, "recastIds" | "standingLeaveId" | "days"> & {
  lines: ChangeLines
  subject: Named
  change: SeatChange
  request: { readonly reason: string } | null
  absence: Absence | null
}

/** What a record says of its cause. `name`: of the substitute or newcomer. */
export type Cause = Pick<WhatHappened, "what"> & Partial<Record<"reason" | "approvedBy" | "name" | "groupId", string>>

/** What is kept of a change: enough to read it later, and to take it back. */
export function recordOf(
  happened: Cause,
  { lines, subject, change, recastIds, standingLeaveId, request, absence, days }: Worked,
  { newcomerId, ...written }: Written,
): ChangeRecord {
  const own = (id: string): string => resolveId(id, { newcomerId, furtherIds: written.furtherIds })
  const bar = absence?.bar ?? null
  const away = "reason" in happened && !bar && (request || standingLeaveId === null) ? happened : null
  return {
    ...written,
    format: 3,
    ...(days && { days }),
    recastIds,
    standingLeaveId,
    newGroupId: happened.what === "delegation" ? (happened.groupId ?? null) : null,
    wasRequest: request !== null,
    bar,
    undo: null,
    what: happened.what,
    subject: { id: own(subject.id), name: subject.name },
    reason: request?.reason ?? away?.reason ?? "",
    approvedBy: away?.approvedBy ?? "",
    newcomer: newcomerId !== null && happened.name !== undefined ? { id: newcomerId, name: happened.name } : null,
    meetings: [...lines.meetings],
    seats: lines.seats.flatMap(({ meetingId, title, startsAt, planId, strip, cards }) =>
      cards.length === 0
        ? []
        : {
            meetingId,
            title,
            startsAt,
            planId,
            strip,
            cards: cards.map((card) => ({ ...card, participationId: own(card.participationId) })),
          },
    ),
    // A meeting that has moved once has the next revision.
    places: lines.places.map(({ why: _, ...line }) => ({ ...line, revision: line.revision + 1 })),
    halls: [...lines.halls],
    closed: lines.seats.flatMap(({ planId, method }) =>
      method === "none" ? [] : change.broken.map((seatId) => ({ planId, seatId })),
    ),
  }
}

/** The key of the word that names a change. */
export const headingOf = ({ what, bar }: ChangeRecord): ChangeRecord["what"] | Bar => bar ?? what

/** What has to be published for these changes, and for these `returns` from leave. */
export function touchedBy(records: readonly ChangeRecord[], returns: readonly { meetingId: string }[] = []): Touched {
  const meetingsIn = (area: "meetings" | "places"): Set<string> =>
    new Set(records.flatMap((record) => record[area].map(({ meetingId }) => meetingId)))
  return {
    meetingIds: new Set([...meetingsIn("meetings"), ...returns.map(({ meetingId }) => meetingId)]),
    movedIds: meetingsIn("places"),
    cancelledIds: new Set(records.flatMap(({ days }) => days?.cancelledIds ?? [])),
    changesDays: records.some(({ days }) => days),
    recastIds: new Set(records.flatMap(({ recastIds }) => recastIds)),
    personIds: new Set(records.flatMap(subjectsOf)),
  }
}

const subjectsOf = ({ what, subject, newcomer, furtherIds = [] }: ChangeRecord): string[] => [
  ...(isOfPlace(what) ? [] : [subject.id]),
  ...(newcomer ? [newcomer.id, ...furtherIds] : []),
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
