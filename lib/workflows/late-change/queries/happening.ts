import type { AnswerLine, Change, EventState, Writing } from "@/lib/core/contracts/change"
import type { EventHead } from "@/lib/core/events/schema"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { groupsOf } from "@/lib/core/people/queries/participants"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { scopeOf } from "@/lib/core/presence/rules/scope"
import { plainRooms } from "@/lib/core/venues/queries/rooms"
import { beforeLeave, beforeListEdit, beforeMoves, newcomersOf } from "../rules/before"
import { leaveIdOf } from "../rules/record"
import type { LateSeatChange } from "../rules/touched"
import { absenceOf, meetingsOf, NO_SEATS, stillToCome } from "../rules/touched"
import { type Decisions, isOfTimeOrRoom } from "../schema"
import type { PlacesLines } from "../schema/lines"
import type { ChangeRecord } from "../schema/record"
import { hallLines } from "./hall-lines"
import { FOLLOWERS } from "./places"

/** A change whose own rows are written, as the modules are asked about it. `seats` null: no card is moved within a plan. */
export type Happening = Pick<Change, "meetings" | "before"> &
  Partial<Pick<Change, "event" | "after" | "moved" | "absence" | "renaming" | "lostRoom" | "lastDay">> & {
    readonly seats: LateSeatChange | null
    readonly places?: PlacesLines
    readonly undrawn?: readonly AnswerLine[]
    /** The responders that are not asked, as "<noun>.<responder>". */
    readonly unasked?: readonly string[]
  }

/** `state`: the draft. */
export type Reading = Omit<Writing, "actor"> & { readonly state: EventState }

async function ofAbsence({ tx, now, state }: Reading, record: ChangeRecord): Promise<Happening | null> {
  const { subject, presenceId, wasRequest, bar } = record
  const row = await tx.presence.findFirst({
    where: { id: leaveIdOf(record) ?? "", decision: "APPROVED", endedAt: null },
  })
  const person = state.participants.find(({ id }) => id === subject.id)
  if (!row || !person) return null
  const { id } = person
  const { substituteId } = row
  const scope = scopeOf(row)
  const substitutes = substituteId ? [{ out: id, in: substituteId, takes: "seat" as const }] : []
  return {
    before: beforeLeave(state, { ...row, scope }, bar !== null),
    // They may have said since that they come to one of these meetings.
    meetings: meetingsOf(id, state.meetings, indexRoster(state.participants), scope, now).filter(
      (meeting) => absentOf([id], state.presence, heldOf(meeting)).length > 0,
    ),
    absence: { ...absenceOf(person, scope, substituteId, state), ...(bar && { bar }) },
    seats: { ...NO_SEATS, absent: substituteId ? [] : [id], substitutes },
    // An approval has told them already.
    unasked: presenceId && !wasRequest ? [] : ["presence.confirmation"],
  }
}

async function ofListEdit({ tx, event, now, state }: Reading, record: ChangeRecord): Promise<Happening | null> {
  const { what, subject, details } = record
  const wanted = what === "joins" ? newcomersOf(record) : [subject.id]
  const people = state.participants.filter(({ id }) => wanted.includes(id))
  const [person] = people
  if (!person) return null
  const { id, name, rank } = person
  const before = beforeListEdit(state, record, record.group ? await groupsOf(event.id, tx) : [])
  const rosters = (record.group ? [state, before] : [state]).map(({ participants }) => indexRoster(participants))
  const meetings = state.meetings.filter(
    (meeting) =>
      stillToCome(meeting, now) &&
      rosters
        .map((roster) => resolveScope(meeting.scopes, roster))
        .some((invited) => wanted.some((own) => invited.has(own))),
  )
  if (record.group)
    return {
      before,
      meetings,
      seats: { ...NO_SEATS, regrouped: [{ participationId: id, from: record.group.groupId || null }] },
    }
  if (what === "joins") return { before, meetings, seats: { ...NO_SEATS, added: people.map((own) => own.id) } }
  // The seating engine shifts the old ranks itself.
  if (what === "rank")
    return rank === null
      ? null
      : { before, after: before, meetings, seats: { ...NO_SEATS, ranks: [{ participationId: id, rank }] } }
  const renaming = details && details.name !== name ? { from: { id, name: details.name }, to: { id, name } } : null
  return { before, meetings, renaming, seats: null }
}

const ofSeat = ({ now, state }: Reading, { subject, meetings, brokenAt }: ChangeRecord): Happening => ({
  before: state,
  meetings: state.meetings.filter(
    (meeting) => stillToCome(meeting, now) && meetings.some(({ meetingId }) => meetingId === meeting.id),
  ),
  seats: { ...NO_SEATS, broken: [subject.id], brokenAt },
})

async function ofMoves(reading: Reading, record: ChangeRecord, { answers }: Decisions): Promise<Happening> {
  const { tx, state } = reading
  const { subject, days, toArrange } = record
  // A meeting that has moved on since belongs to that later change.
  const places = record.places.filter(({ meetingId, is }) =>
    state.meetings.some(
      ({ id, from, to, roomId }) => id === meetingId && from === is.from && to === is.to && roomId === is.roomId,
    ),
  )
  const cancelled = state.meetings.filter((meeting) => meeting.cancelled && days?.cancelledIds.includes(meeting.id))
  const moved = state.meetings.filter(({ id }) => places.some(({ meetingId }) => meetingId === id))
  const before = beforeMoves(state, places, days?.cancelledIds)
  const event: EventHead = days ? { ...reading.event, endsOn: days.was } : reading.event
  const wanted = (key: string): boolean => answers[`${FOLLOWERS.noun}:${key}`] !== ""
  const { halls, undrawn } = await hallLines({ ...before, event }, moved, { rooms: await plainRooms(tx), wanted }, tx)
  const meetings = [...moved, ...cancelled]
  return {
    event,
    before,
    meetings,
    moved: meetings,
    lastDay: days?.is,
    lostRoom: toArrange?.lostRoom ? { roomId: subject.id, slot: toArrange.lostRoom } : null,
    seats: null,
    places: { places: places.map((place) => ({ ...place, why: [] })), halls },
    undrawn,
  }
}

/** What a record says has happened. Null when its person or leave is gone by now. Writes nothing. */
export async function happeningOf(
  reading: Reading,
  record: ChangeRecord,
  decisions: Decisions,
): Promise<Happening | null> {
  const { what } = record
  if (what === "return") return null
  if (what === "leave" || what === "substitute") return ofAbsence(reading, record)
  if (isOfTimeOrRoom(what)) return ofMoves(reading, record, decisions)
  return what === "seat" ? ofSeat(reading, record) : ofListEdit(reading, record)
}
