import { maySeeJoinDetails } from "@/lib/core/events/policy"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { meetingStates } from "@/lib/core/meeting-state/queries"
import { otherRoomsOf } from "@/lib/core/meetings/rules/rooms"
import { namedOnList } from "@/lib/core/people/queries/listing"
import { withPastDetails } from "@/lib/core/people/queries/past-details"
import { TAKEN_OFF } from "@/lib/core/people/queries/taken-off"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Caller } from "@/lib/integration/tokens/schema"
import type { Actor } from "@/lib/kernel/actor"
import { pickJoinDetails } from "@/lib/kernel/joining/details"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { pageOfRows } from "../rules/cursor"
import { during, iso, type Paging } from "../schema/common"
import { eventFilter, eventRow, meetingFilter, meetingRow } from "../schema/meetings"
import { loadAnswerFields } from "./answers"
import { collection, readOne } from "./collection"

/** The events that the actor sees, without the container of the office's duty. */
export const shownEvents = (actor: Actor): Prisma.EventWhereInput => ({
  ...visibleEvents(actor),
  NOT: { kind: "office" },
})

export const events = collection({
  table: "Event",
  path: "/events",
  area: "meetings",
  names: ["Event", "Events"],
  description: "The events that the account may see. Every meeting belongs to one.",
  row: eventRow,
  filter: eventFilter,
  read: async ({ actor }, slice, filter) => {
    const where = { ...slice.where, ...filter, ...shownEvents(actor) }
    const rows = await db().event.findMany({ ...slice, where, omit: { settings: true } })
    const versions = await db().planVersion.groupBy({
      by: ["eventId"],
      where: { eventId: { in: rows.map(({ id }) => id) }, status: "PUBLISHED" },
      _max: { number: true },
    })
    const published = new Map(versions.map(({ eventId, _max }) => [eventId, _max.number]))
    return rows.map((event) => ({
      ...pick(event, ["id", "kind", "title", "shortTitle", "startsOn", "endsOn", "zone", "bodyId"]),
      archived: event.archivedAt !== null,
      publishedVersion: published.get(event.id) ?? null,
    }))
  },
})

export const meetings = collection({
  table: "Meeting",
  path: "/meetings",
  area: "meetings",
  names: ["Meeting", "Meetings"],
  description: "Meetings as the office's schedule has them, with changes that are not published yet.",
  row: meetingRow,
  filter: meetingFilter,
  hasExternalIds: true,
  read: async ({ actor }, slice, { eventId, roomId, ...period }) => {
    const inRoom = roomId ? { AND: { OR: [{ roomId }, { otherRoomIds: { has: roomId } }] } } : {}
    const rows = await db().meeting.findMany({
      ...slice,
      where: { ...slice.where, eventId, ...inRoom, ...during(period), event: shownEvents(actor) },
      include: {
        event: { select: { kind: true, members: { where: { userId: actor.id }, select: { areas: true } } } },
        agenda: { select: { title: true }, orderBy: { position: "asc" } },
      },
    })
    const stateOf = await meetingStates({ meetingIds: rows.map(({ id }) => id) })
    return rows.map((meeting) => ({
      ...pick(meeting, [
        "id",
        "eventId",
        "parentId",
        "title",
        "kind",
        "roomId",
        "note",
        "description",
        "track",
        "revision",
      ]),
      ...pickJoinDetails(maySeeJoinDetails(actor, meeting.event.members[0] ?? null) ? meeting : null),
      otherRoomIds: otherRoomsOf(meeting),
      small: meeting.event.kind === "meeting",
      startsAt: iso(meeting.startsAt),
      endsAt: iso(meeting.endsAt),
      agenda: meeting.agenda.map(({ title }) => title),
      state: stateOf(meeting.id).phase,
      cancelled: meeting.cancelledAt !== null,
    }))
  },
})

/** The list of an event, with what its people have answered. Refuses no_such_record. */
export async function participantsOf(caller: Caller, eventId: string, paging: Paging): Promise<Outcome<unknown>> {
  const event = await readOne(events, caller, eventId)
  if (!event.ok) return event
  const rows = await db().participation.findMany({
    where: { ...(await namedOnList(db(), eventId)), NOT: TAKEN_OFF },
    select: {
      id: true,
      personId: true,
      category: true,
      person: { select: { name: true, unit: true, post: true } },
      group: { select: { name: true } },
    },
  })
  const answers = await loadAnswerFields(caller, eventId)
  const shown = rows.map(({ person, group, ...place }) => ({
    ...place,
    ...person,
    group: group?.name ?? "",
    ...answers.get(place.id),
  }))
  const { people } = await withPastDetails({ people: shown }, eventId)
  return pageOfRows(people, ({ id }) => id, paging)
}

/** The seats of a meeting in the newest published version. Refusals: no_such_record, meeting_not_published. */
export async function seatsOf(caller: Caller, meetingId: string, paging: Paging): Promise<Outcome<unknown>> {
  const meeting = await readOne(meetings, caller, meetingId)
  if (!meeting.ok) return meeting
  const version = await latestPublished(db(), meeting.value.eventId)
  if (!version?.snapshot.meetings.some(({ id }) => id === meetingId)) return refuse({ code: "meeting_not_published" })
  const plan = await withPastDetails(version.snapshot, meeting.value.eventId, meetingId)
  const people = new Map(plan.people.map((person) => [person.id, person]))
  const seats = version.snapshot.seating.find((seating) => seating.meetingId === meetingId)?.seats ?? []
  const rows = seats.flatMap((seat) => {
    const person = people.get(seat.participationId)
    if (!person) return []
    return {
      ...pick(person, ["personId", "name", "unit", "post"]),
      ...pick(seat, ["seatId", "section", "row", "label"]),
    }
  })
  const page = pageOfRows(rows, ({ seatId }) => seatId, paging)
  return page.ok ? accept({ ...page.value, version: version.number }) : page
}
