import { recordHandOutOnce } from "@/lib/core/audit/store"
import { eventFor } from "@/lib/core/events/queries/access"
import { groupedPeople } from "@/lib/core/people/queries/participants"
import { displayNames } from "@/lib/core/people/rules/display-names"
import { type DelegateActor, THE_PROGRAM } from "@/lib/kernel/actor"
import { pick } from "@/lib/kernel/pick"
import { db } from "@/lib/platform/db"
import { marksOn } from "../queries/boarding"
import { publishedBuses } from "../queries/buses"
import { ridesOf } from "../rules/shuttles"
import type { LeaderView } from "../schema"

export const leadsBus = async ({ participationId }: DelegateActor): Promise<boolean> =>
  (await db().bus.count({ where: { leaderId: participationId } })) > 0

/** Riders with their phones, for the leader of their bus. That the leader got these is recorded. */
export async function ridersShownTo(
  leader: DelegateActor,
  bus: { readonly id: string; readonly name: string },
  ids: string[],
  now: Date,
): Promise<LeaderView["people"]> {
  const { eventId } = leader
  const people = await groupedPeople(eventId, db(), ids)
  const names = displayNames(people)
  const subject = { kind: "bus", id: bus.id, title: bus.name }
  if (ids.length > 0)
    await recordHandOutOnce(leader, { eventId, action: "notice.phone_list", subject, people: ids, version: null }, now)
  return Object.fromEntries(
    people.map(({ id, name, groupShortName, unit, phone }) => [
      id,
      {
        name: names.get(id) ?? name,
        group: groupShortName || unit,
        phone: id === leader.participationId ? "" : phone,
      },
    ]),
  )
}

/** The rides of the bus that somebody leads, with its riders. Null for anybody else. */
export async function leaderView(leader: DelegateActor, now: Date): Promise<LeaderView | null> {
  const event = (await leadsBus(leader)) ? (await eventFor(THE_PROGRAM, leader.eventId))?.event : null
  if (!event) return null
  const { buses } = await publishedBuses(event)
  const bus = buses.buses.find(({ leaderId }) => leaderId === leader.participationId)
  if (!bus) return null
  const rides = ridesOf(buses.shuttles).filter(({ run }) => run.busId === bus.id)
  const ids = [...new Set(rides.flatMap(({ run }) => run.riders))]
  const [people, marksOf] = await Promise.all([ridersShownTo(leader, bus, ids, now), marksOn(rides)])
  return {
    zone: event.zone,
    bus: pick(bus, ["name", "plate", "driverName", "driverPhone"]),
    people,
    rides: rides.map((ride) => ({
      ...pick(ride, ["key", "leg", "from", "to", "start", "end"]),
      runId: ride.run.id,
      title: ride.meeting.title,
      riders: ride.riders,
      marks: marksOf(ride),
    })),
  }
}
