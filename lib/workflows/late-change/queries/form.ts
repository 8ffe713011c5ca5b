import type { Named } from "@/lib/core/contracts/change"
import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { closedOf } from "@/lib/core/events/queries/closed"
import type { EventHead } from "@/lib/core/events/schema"
import { loadParty } from "@/lib/core/guest-list/queries/party"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { findGroupSlots, foldSlots } from "@/lib/core/meetings/rules/group-slots"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { groupsOf } from "@/lib/core/people/queries/participants"
import { hasLeftList } from "@/lib/core/people/rules/entry-kind"
import type { GroupRow } from "@/lib/core/people/schema"
import { withoutBars } from "@/lib/core/presence/rules/bars"
import type { Bar } from "@/lib/core/presence/schema"
import { plainRooms } from "@/lib/core/venues/queries/rooms"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { db } from "@/lib/platform/db"
import { withLeave } from "../rules/before"
import { touchedOf } from "../rules/touched"
import type { ChangeInput } from "../schema"
import type { AnswerPart, MeetingTouched } from "../schema/lines"
import { answersToAbsence } from "./absent"
import { type AbsenceInput, loadEnteredAbsence } from "./entered-absence"
import type { Reading } from "./happening"
import { loadKnownPlaces } from "./known-places"
import { type NewPlaces, newPlaces } from "./places"
import { type LeaveRequest, needsOtherApprover } from "./requests"
import { stateOf } from "./work-out"

/** What the form need not ask about an absence. */
export type KnownAbsence = {
  /** The person's meetings to come that it covers. */
  readonly meetings: readonly MeetingTouched[]
  /** The names of their partners, who still come after these apologies. */
  readonly partners: readonly string[]
  /** The names of their guests, whose places these apologies cancel. */
  readonly guests: readonly string[]
  /** What saving frees at once, such as a bed. */
  readonly offers: readonly AnswerPart[]
  /** Approved leave covers the absence already, so neither a reason nor an approver is asked for. */
  readonly isOnLeave: boolean
  /** Whom the request names, so that it is not typed again. */
  readonly substitute: { readonly name: string; readonly post: string } | null
  /** The person may not attend then, which needs neither. */
  readonly bar: Bar | null
  /** The request that the change approves. `needsApprover`: the user may not do that in their own name. */
  readonly request: (Pick<LeaveRequest, "scope" | "title" | "reason" | "beginsAt"> & { needsApprover: boolean }) | null
}

/** What there is to choose from when a room, a seat or a time changes. `startsAt`: ISO instant. */
export type ChangePlaces = {
  readonly meetings: readonly {
    readonly id: string
    readonly title: string
    readonly startsAt: string
    /** The meetings of a slot, which is listed once. Empty for any other meeting. */
    readonly groups: ChangePlaces["rooms"]
  }[]
  /** Rooms of the event's meetings. */
  readonly rooms: readonly { readonly id: string; readonly name: string }[]
  /** The rooms to which a meeting may move. */
  readonly allRooms: ChangePlaces["rooms"]
  /** Halls with a seating plan. */
  readonly halls: readonly { readonly id: string; readonly name: string }[]
}

export type ChangeForm = {
  readonly event: EventHead
  readonly groups: readonly GroupRow[]
  /** The tables that the list names. */
  readonly tableNames: readonly string[]
  readonly isPublished: boolean
  readonly places: ChangePlaces
  /** `group` tells people of one name apart. */
  readonly person: (Named & { readonly group: string }) | null
  readonly absence: KnownAbsence | null
  readonly moves: NewPlaces | null
}

/** What has been entered so far: the person, their absence, or all of a change that moves meetings. */
export type Entered = {
  readonly who?: string
  readonly absence?: Pick<AbsenceInput, "what" | "who" | "scope" | "requestId"> & Pick<ChangeInput, "answers">
  readonly moves?: ChangeInput
}

async function loadKnownAbsence(
  actor: Actor,
  reading: Reading,
  happened: NonNullable<Entered["absence"]>,
): Promise<KnownAbsence | null> {
  const entered = await loadEnteredAbsence(reading, happened)
  if (!entered) return null
  const { scope, meetings, standingLeaveId, substitute, bar, request } = entered
  const { state, now } = reading
  const person = listedAs(state.participants, happened.who)
  const before = { ...state, presence: withoutBars(state.presence, bar ? [happened.who] : []) }
  const absent = person && {
    person,
    scope,
    substituteId: null,
    before,
    after: withLeave(before, person.id, scope, now),
    answers: happened.answers,
  }
  const isAsked = absent && happened.what === "leave" && standingLeaveId === null
  const answers = isAsked ? await answersToAbsence(reading, absent, ({ passesRoles }) => !passesRoles) : []
  const party = person && happened.what === "leave" ? await loadParty(reading.tx, person.id) : []
  const coming = party.filter(({ hasDeclined }) => !hasDeclined)
  return {
    partners: coming.filter(({ followsHost }) => !followsHost).map(({ name }) => name),
    guests: coming.filter(({ followsHost }) => followsHost && !scope.meetingId && !scope.from).map(({ name }) => name),
    offers: answers
      .map(({ by, responder, lines }) => ({
        by,
        title: responder.title(),
        lines,
      }))
      .filter(({ lines }) => lines.length > 0),
    meetings: meetings.map(touchedOf),
    isOnLeave: standingLeaveId !== null,
    substitute: substitute && pick(substitute, ["name", "post"]),
    bar,
    request: request && {
      ...pick(request, ["scope", "title", "reason", "beginsAt"]),
      needsApprover: await needsOtherApprover(actor, reading.event, request),
    },
  }
}

/** What the form for late changes offers and shows. Null when the actor does not run the event. */
export async function loadChangeForm(
  actor: Actor,
  eventId: string,
  entered: Entered,
  now: Date,
): Promise<ChangeForm | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayRunEvent(actor, access.membership)) return null
  const { event } = access
  const tx = db()
  const { state, read } = entered.who || entered.moves ? await stateOf(event, tx) : {}
  const person = state?.participants.find((listed) => listed.id === entered.who && !hasLeftList(listed))
  const tables = await tx.participation.groupBy({ by: ["tableName"], where: { eventId, tableName: { not: "" } } })
  return {
    event,
    groups: await groupsOf(eventId),
    tableNames: tables.map(({ tableName }) => tableName).sort((a, b) => a.localeCompare(b, "en", { numeric: true })),
    isPublished: (await tx.planVersion.count({ where: { eventId, status: "PUBLISHED" } })) > 0,
    places: await changePlaces(eventId, now),
    person: person ? { id: person.id, name: person.name, group: person.groupName } : null,
    absence:
      state && person && entered.absence
        ? await loadKnownAbsence(actor, { tx, event, now, state }, entered.absence)
        : null,
    moves: state && entered.moves ? await newPlaces({ ...state, event }, entered.moves, now, tx, read) : null,
  }
}

const ofRoom = { select: { id: true, name: true, venue: { select: { name: true } } } } as const

async function changePlaces(eventId: string, now: Date): Promise<ChangePlaces> {
  const { closedIds } = await closedOf(eventId)
  const rows = await db().meeting.findMany({
    where: { eventId, id: { notIn: [...closedIds] }, cancelledAt: null, startsAt: { not: null }, endsAt: { gt: now } },
    select: { id: true, title: true, startsAt: true, room: ofRoom },
    orderBy: [{ startsAt: "asc" }, { position: "asc" }, { id: "asc" }],
  })
  const plans = await db().seatingPlan.findMany({
    where: { eventId },
    distinct: ["hallId"],
    select: { hall: { select: { id: true, room: ofRoom } } },
    orderBy: { hallId: "asc" },
  })
  const nameOf = ({ name, venue }: { name: string; venue: { name: string } }): string =>
    roomTitle({ name, venueName: venue.name })
  const rooms = new Map(rows.flatMap(({ room }) => (room ? [[room.id, { id: room.id, name: nameOf(room) }]] : [])))
  const drafted = await meetingPlansOf(eventId, db())
  const slots = findGroupSlots(drafted)
  const starts = new Map(drafted.map(await loadKnownPlaces(db(), eventId)).map(({ id, from }) => [id, from]))
  return {
    meetings: foldSlots(rows, slots).flatMap(({ meeting: { id, title }, slot }) => {
      const from = starts.get(id)
      const groups = slot?.members.map(({ meeting, group }) => ({ id: meeting.id, name: group })) ?? []
      return from ? { id, title: slot?.title ?? title, startsAt: fromMinutes(from).toISOString(), groups } : []
    }),
    rooms: [...rooms.values()],
    allRooms: (await plainRooms()).map((room) => ({ id: room.id, name: roomTitle(room) })),
    halls: plans.map(({ hall }) => ({ id: hall.id, name: nameOf(hall.room) })),
  }
}
