import { expect } from "vitest"
import type { Cover } from "@/lib/core/contracts/coverage"
import { db } from "@/lib/platform/db"
import { coverageFor } from "@/lib/workflows/coverage/queries"
import { forgetFindings } from "@/lib/workflows/readiness/queries/stream"
import { NOW } from "../publishing/flow"
import { at, type SmallSession, smallSession } from "../publishing/session"

export type Session = SmallSession
export const when = { now: NOW, locale: "zh-CN" } as const
const DEPUTIES = ["李龚", "王伟", "张三", "赵四"]

let count = 0
/** The small session, in which everybody is a man and nobody needs a wheelchair. */
export async function session(): Promise<Session> {
  const made = await smallSession(`ground${count++}`)
  const { eventId } = made
  await db().participation.updateMany({ where: { eventId }, data: { wheelchair: false } })
  await db().person.updateMany({ where: { participations: { some: { eventId } } }, data: { sex: "MALE" } })
  return made
}

/** Gives a meeting two hours from this time, as a change of the draft. */
export async function move({ eventId }: Session, id: string, day: string, time: string): Promise<void> {
  const startsAt = at(day, time)
  await db().meeting.update({ where: { id }, data: { startsAt, endsAt: new Date(startsAt.getTime() + 7_200_000) } })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
}

const hotelOf = ({ eventId }: Session): string => `宾馆${eventId}`

/** The deputies share one room from the 12th to the 14th. */
export async function lodge(s: Session): Promise<void> {
  const nights = { arrivesOn: "2027-01-12", leavesOn: "2027-01-14" }
  const { id: hotelId } = await db().hotel.create({ data: { eventId: s.eventId, name: hotelOf(s) } })
  const { id: roomId } = await db().hotelRoom.create({ data: { hotelId, floor: "3", number: "301", beds: 4 } })
  await db().groupBedNeed.create({ data: { eventId: s.eventId, category: "DEPUTY", ...nights } })
  await db().stay.createMany({
    data: DEPUTIES.map((name, bed) => ({
      participationId: s.people[name],
      roomId,
      bed: bed + 1,
      sharesAs: "MALE",
      ...nights,
    })),
  })
}

/** A bus from the hotel to the opening, with these riders. */
export async function addBus(s: Session, riders = DEPUTIES): Promise<void> {
  const bus = { eventId: s.eventId, name: "1号车", seats: 10, stop: `${hotelOf(s)}门前`, leaderId: s.people.李龚 }
  const { id: busId } = await db().bus.create({ data: bus })
  await db().busRun.create({ data: { busId, meetingId: s.opening, before: 45, after: 10, minutes: 15 } })
  await db().busRider.createMany({ data: riders.map((name) => ({ participationId: s.people[name], busId })) })
}

export function addMeal({ eventId }: Session, day: string, name: string, time: string, audience = "everybody") {
  const startsAt = at(day, time)
  const hours = { startsAt, endsAt: new Date(startsAt.getTime() + 1_800_000) }
  return db().sitting.create({ data: { eventId, name, audience, style: "buffet", ...hours } })
}

/** One cell of the coverage table. */
export async function coverOf(
  s: Session,
  column: string,
  name: string,
  day = "",
  now = NOW,
): Promise<Cover | undefined> {
  forgetFindings(s.eventId)
  const { id, groupId, category } = await db().participation.findUniqueOrThrow({ where: { id: s.people[name] } })
  const view = { day, group: groupId ?? category, person: "" }
  const { columns, groups } =
    (await coverageFor(s.organiser, s.eventId, view, { ...when, now })) ?? expect.unreachable()
  const line = groups.flatMap(({ people }) => people).find((person) => person.id === id)
  return line?.cells[columns.findIndex(({ key }) => key === column)]?.cover
}
