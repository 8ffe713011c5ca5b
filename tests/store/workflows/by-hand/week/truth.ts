// What is true now, from the published plans and the tables. It uses none of the code that words notices.

import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { at } from "../../publishing/session"
import {
  ARRIVAL,
  DAYS,
  DEBATES,
  type Fact,
  type Facts,
  PLENARIES,
  POSTS,
  READERS,
  SHIFTS,
  SMALL_MEETING,
  STARTS,
  STOP,
  stageKey,
  TASK,
  type Truth,
  VOTE,
  ZONE,
} from "./cast"
import type { Office } from "./office"

const MINUTE = 60_000
const NAME = { select: { person: { select: { name: true } } } } as const

function factAt(start: Date | string | number, end: typeof start, place?: string): Fact {
  const from = new Date(start)
  const day = `${Number(dayOf(from, ZONE).slice(8))}`
  return { day, time: timeOf(from, ZONE), place, from: +from, until: +new Date(end) }
}

/** The post that follows a meeting, from the published meeting alone. It ends 28 minutes after it. */
function followingPost(meeting: Fact | undefined): Fact | undefined {
  if (!meeting) return undefined
  const lead = +at("2027-01-01", STARTS[DEBATES[0]]) - +at("2027-01-01", STARTS[POSTS[2]])
  return factAt(meeting.from - lead, meeting.until + 28 * MINUTE, meeting.place)
}

export async function loadTruth({ eventId, ids }: Office): Promise<Truth> {
  const now = +clock.now()
  const people = Object.fromEntries(READERS.map((name): [string, Facts] => [name, {}]))
  const regained = structuredClone(people)
  const common: Facts = {}
  const places = await db().participation.findMany({
    select: { id: true, eventId: true, category: true, ...NAME.select },
  })
  const names = new Map(places.map(({ id, person }) => [id, person.name]))
  const factsOf = (participationId: string | null): Facts => people[names.get(participationId)] ?? {}
  const leaves = await db().presence.findMany({ where: { answer: "LEAVE", decision: "APPROVED", endedAt: null } })
  const onLeave = leaves.map(({ participationId }) => names.get(participationId))
  const unpublished = new Set<string>()
  const runs = await db().busRun.findMany({ include: { bus: { include: { riders: true } } } })
  const small = await db().meeting.findUniqueOrThrow({ where: { id: ids[SMALL_MEETING] } })

  for (const id of [eventId, small.eventId]) {
    const { meetings, rooms, seating, people: listed } = (await latestPublished(db(), id)).snapshot
    const end = +at(DAYS.at(-1), "23:59")
    for (const deputy of listed.filter(({ category }) => id === eventId && category === "DEPUTY"))
      factsOf(deputy.id)[VOTE] = { from: end, until: end }
    for (const meeting of meetings.filter(({ cancelled }) => !cancelled)) {
      const { title, startsAt, endsAt } = meeting
      common[title] = factAt(startsAt, endsAt, rooms.find((room) => room.id === meeting.roomId).name)
      const { from, until } = common[title]
      const away = (meeting.away ?? []).map(({ participationId }) => participationId)
      if (id === eventId && from > now)
        for (const who of [...meeting.attend, ...away])
          if (away.includes(who) !== onLeave.includes(names.get(who))) unpublished.add(names.get(who))
      const returning = away.map((who) => names.get(who)).filter((name) => !onLeave.includes(name))
      for (const name of returning) regained[name][title] = common[title]
      // A return that is never published leaves the ride home undecided too.
      if (id === eventId && until + 60 * MINUTE > now) for (const name of returning) unpublished.add(name)
      const coming = [...meeting.attend, ...meeting.chair, ...meeting.speak].filter((who) => !away.includes(who))
      for (const who of coming) factsOf(who)[title] = { ...common[title], isChair: meeting.chair.includes(who) }
      const onStage = title === PLENARIES[1] ? [...meeting.chair, ...meeting.speak] : []
      for (const who of onStage) for (const other of onStage) factsOf(who)[stageKey(names.get(other))] = { from, until }
      for (const seat of seating.find(({ meetingId }) => meetingId === meeting.id)?.seats ?? [])
        factsOf(seat.participationId)[`seat at ${title}`] = { place: `${seat.row}/${seat.label}`, from, until }
      for (const { bus, before, after, minutes } of runs.filter(({ meetingId }) => meetingId === meeting.id))
        for (const [leg, start] of Object.entries({ to: from - before * MINUTE, from: until + after * MINUTE })) {
          const key = `bus ${leg} ${title}`
          common[key] = factAt(start, start + minutes * MINUTE)
          const ride = { ...common[key], place: bus.name }
          if (bus.driverName) people[bus.driverName][key] = ride
          for (const { participationId: who } of bus.riders)
            if (coming.includes(who)) factsOf(who)[key] = ride
            else if (returning.includes(names.get(who))) regained[names.get(who)][key] = ride
        }
    }
  }
  for (const stay of await db().stay.findMany({ include: { room: true }, orderBy: { leavesOn: "asc" } })) {
    const span = { from: +at(stay.leavesOn, "00:00"), until: +at(stay.leavesOn, "12:00") }
    factsOf(stay.participationId).bed = { place: stay.room.number, ...span }
  }
  const deputies = places.filter((place) => place.eventId === eventId && place.category === "DEPUTY")
  for (const { name, startsAt, endsAt, place } of await db().sitting.findMany()) {
    common[name] = factAt(startsAt, endsAt, place)
    for (const { id, person } of deputies) if (!onLeave.includes(person.name)) factsOf(id)[name] = common[name]
  }
  const stop = await db().visitStop.findFirstOrThrow({ include: { attendees: true } })
  common[STOP] = factAt(stop.startsAt, stop.endsAt, stop.place)
  const guests = places.filter((place) => place.eventId === ids.visit && place.category === "INVITED")
  for (const id of [...guests.map((guest) => guest.id), ...stop.attendees.map((host) => host.participationId)])
    factsOf(id)[STOP] = common[STOP]
  for (const { id, holderId, startsAt, endsAt } of await db().dutyShift.findMany({ where: { role: "staff" } }))
    factsOf(holderId)[SHIFTS.find((key) => ids[key] === id)] = factAt(startsAt, endsAt)
  const followers: string[] = []
  for (const { participationId, confirmedAt, shift } of await db().shiftHolder.findMany({ include: { shift: true } })) {
    const { post, startsAt, endsAt, place } = shift
    const fact = post === POSTS[2] ? followingPost(common[DEBATES[0]]) : factAt(startsAt, endsAt, place)
    if (post === POSTS[2]) followers.push(names.get(participationId))
    if (fact) factsOf(participationId)[post] = { ...fact, isConfirmed: confirmedAt !== null }
  }
  const { ownerId, dueAt } = await db().task.findFirstOrThrow({ where: { title: TASK } })
  factsOf(ownerId)[TASK] = factAt(dueAt, dueAt)
  const pickUps = await db().tripStop.findMany({
    where: { kind: "PICK_UP", trip: { state: { not: "CANCELLED" } } },
    include: { trip: { include: { vehicle: true } }, request: { include: { riders: NAME } } },
  })
  for (const { at: start, trip, request } of pickUps) {
    const where = { kind: "DROP_OFF", tripId: trip.id, requestId: request.id, at: { gt: start } } as const
    const { at: arrival } = await db().tripStop.findFirstOrThrow({ where, orderBy: { at: "asc" } })
    const car = factAt(start, trip.endsAt, trip.vehicle.plate)
    for (const { person } of request.riders)
      Object.assign(people[person.name], {
        car,
        [ARRIVAL]: { from: car.from, until: car.until, time: timeOf(arrival, ZONE) },
      })
  }
  return { now, people, common, onLeave, followers, regained, unpublished: [...unpublished] }
}
