import { ABSENT } from "@/lib/core/holds/schema"
import { canEditVenues } from "@/lib/core/venues/queries/access"
import { type Actor, isLinkHolder } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { mayCloseRoom, mayReadBookings, maySeeAppointment } from "../policy"

export type AppointmentDto = {
  id: string
  personId: string
  personName: string
  /** "" when the reader may not see it. */
  title: string
  note: string
  venueName: string
  from: number
  to: number
  tentative: boolean
  absent: boolean
  confidential: boolean
  createdByName: string
}

/** The events in which the actor edits people, and may therefore edit their appointments. */
const inCharge = (actor: Actor) => {
  if (isLinkHolder(actor)) return { id: { in: [] } }
  if (actor.kind === "system" || actor.role === "ADMINISTRATOR") return {}
  const charge = actor.role === "CLERK" ? { areas: { has: "people" } } : {}
  const member = { userId: actor.id, ...charge }
  const office = actor.role === "ORGANISER" || actor.role === "CLERK"
  const events = office ? [{ participations: { some: { event: { members: { some: member } } } } }] : []
  return { OR: [{ users: { some: { id: actor.id } } }, ...events] }
}

/** 另有安排 in this period, of people whose appointments the actor may edit. Confidential titles are withheld. */
export async function appointmentsFor(actor: Actor, from: number, to: number): Promise<AppointmentDto[]> {
  if (isLinkHolder(actor)) return []
  const touching = { from: { lt: fromMinutes(to) }, to: { gt: fromMinutes(from) } }
  const rows = await db().occupancy.findMany({
    where: { cause: "APPOINTMENT", ...touching },
    orderBy: [{ from: "asc" }, { id: "asc" }],
    take: 2000,
  })
  const [people, venues] = await Promise.all([
    db().person.findMany({
      where: { AND: [{ id: { in: rows.map((row) => row.subjectId) } }, inCharge(actor)] },
      select: { id: true, name: true },
    }),
    db().venue.findMany({ select: { id: true, name: true } }),
  ])
  const names = new Map(people.map((person) => [person.id, person.name]))
  const places = new Map(venues.map((venue) => [venue.id, venue.name]))
  return rows.flatMap((row): AppointmentDto[] => {
    const personName = names.get(row.subjectId)
    if (personName === undefined) return []
    const seen = maySeeAppointment(actor, row)
    return [
      {
        id: row.id,
        personId: row.subjectId,
        personName,
        title: seen ? row.title : "",
        note: seen ? row.note : "",
        venueName: seen ? (places.get(row.venueId ?? "") ?? "") : "",
        from: toMinutes(row.from),
        to: toMinutes(row.to),
        tentative: row.tentative,
        absent: row.role === ABSENT,
        confidential: row.confidential,
        createdByName: row.createdByName,
      },
    ]
  })
}

export type ClosureDto = {
  id: string
  roomId: string
  title: string
  note: string
  from: number
  to: number
  contested: boolean
  createdByName: string
  mayRemove: boolean
}

/** 停用、维修 of rooms in this period. */
export async function closuresFor(actor: Actor, from: number, to: number): Promise<ClosureDto[]> {
  if (!mayReadBookings(actor)) return []
  const [rows, rooms, editor] = await Promise.all([
    db().occupancy.findMany({
      where: { cause: "CLOSURE", from: { lt: fromMinutes(to) }, to: { gt: fromMinutes(from) } },
      orderBy: [{ from: "asc" }, { id: "asc" }],
    }),
    db().room.findMany({ select: { id: true, keeperId: true } }),
    canEditVenues(actor),
  ])
  const keepers = new Map(rooms.map((room) => [room.id, room.keeperId]))
  return rows.map((row) => ({
    id: row.id,
    roomId: row.subjectId,
    title: row.title,
    note: row.note,
    createdByName: row.createdByName,
    from: toMinutes(row.from),
    to: toMinutes(row.to),
    contested: !row.exclusive,
    mayRemove: mayCloseRoom(actor, editor, keepers.get(row.subjectId) ?? null),
  }))
}
