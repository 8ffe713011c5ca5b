// A session with beds, buses, meals and cars, the writes that change them, and what its people see and are told.

import { expect, vi } from "vitest"
import { planOfDay } from "@/lib/cars/cars/queries/plan"
import { peopleTold } from "@/lib/cars/cars/rules/arrangements"
import { planSeen } from "@/lib/cars/cars/rules/rides"
import { vehicleInput } from "@/lib/cars/cars/schema/fleet"
import { carryOutDraft } from "@/lib/cars/cars/store/changes"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { enterVehicle } from "@/lib/cars/cars/store/keep-fleet"
import { changeRequest, makeRequest } from "@/lib/cars/cars/store/requests"
import { smallFleet } from "@/lib/cli/demo/parts/cars"
import * as telling from "@/lib/core/notices/store/tell-people"
import { toMinutes } from "@/lib/kernel/interval"
import type { Outcome } from "@/lib/kernel/outcome"
import { toldOfRiders } from "@/lib/logistics/buses/queries/arrangements"
import { busesFor } from "@/lib/logistics/buses/queries/page-data"
import { proposeRiders } from "@/lib/logistics/buses/rules/propose"
import { saveArrivalInput, saveBusInput, saveRunsInput } from "@/lib/logistics/buses/schema/inputs"
import { delayArrival, saveArrival, sendPickUps } from "@/lib/logistics/buses/store/arrivals"
import { saveBus, saveRuns } from "@/lib/logistics/buses/store/buses"
import { adoptRiders, seatRiders } from "@/lib/logistics/buses/store/riders"
import { toldOfStays } from "@/lib/logistics/lodging/queries/arrangements"
import { allocationProposal } from "@/lib/logistics/lodging/queries/page-data"
import { saveNeedInput, saveRoomsInput } from "@/lib/logistics/lodging/schema/inputs"
import { saveHotel, saveRooms } from "@/lib/logistics/lodging/store/hotels"
import { saveGroupNeed, saveNeed } from "@/lib/logistics/lodging/store/needs"
import { adoptAllocation, moveGuests } from "@/lib/logistics/lodging/store/stays"
import { saveSittingInput } from "@/lib/logistics/meals/schema/inputs"
import { chooseMeals } from "@/lib/logistics/meals/store/people"
import { saveSitting } from "@/lib/logistics/meals/store/sittings"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { linesOfPerson } from "@/lib/workflows/personal-page/queries"
import { pickerOf, randomOf } from "@/tests/support/random"
import { undoNewest } from "@/tests/support/row-steps"
import { accepted, NOW } from "./flow"
import { at, type SmallSession, smallSession } from "./session"

export const DAY = "2027-01-13"
const NIGHTS = { arrivesOn: "2027-01-12", leavesOn: "2027-01-14" }

/** What an action has told whom: the texts of the messages by name, and everybody who has a message or has to be called. `staffTexts`: the messages to staff about moves, which go beside those. */
export async function outcomeOf(
  act: () => Promise<unknown>,
): Promise<{ names: string[]; texts: Record<string, string>; staffTexts: string[] }> {
  await db().outboxMessage.deleteMany()
  const spy = vi.spyOn(telling, "tellPeople")
  spy.mockClear()
  const done = (await act()) as Outcome<unknown>
  const messages = (await db().outboxMessage.findMany({ where: { kind: { not: "staff" } } })).map(
    ({ payload }) => payload,
  )
  const calls =
    done?.ok === false
      ? []
      : spy.mock.calls.map(([, , round], at) => ({ ...round, ...spy.mock.settledResults[at].value }))
  const rounds = calls.filter(({ key }) => !key.startsWith("staff:"))
  const staffTexts = calls
    .filter((call) => !rounds.includes(call))
    .flatMap(({ to, words }) => to.map((id) => words("zh-CN", id).lines.join("\n")))
  // A moved meeting also addresses the organiser as the owner of its tasks, who is then skipped as the author of the change.
  const addressed = rounds.flatMap(({ to, key }) => (key.startsWith("task:") ? [] : to))
  const names = [...new Set([...messages.map(({ name }) => name), ...rounds.flatMap(({ toCall }) => toCall)])]
  expect(addressed, "one message for each person").toHaveLength(names.length)
  return { names: names.sort(), texts: Object.fromEntries(messages.map(({ name, text }) => [name, text])), staffTexts }
}

/** A session with a hotel, two buses and a lunch, in which nobody has a bed or a bus yet. */
export async function prepared() {
  const now = vi.spyOn(clock, "now").mockReturnValue(NOW)
  const session = await smallSession()
  const { organiser, eventId } = session
  await db().person.updateMany({ data: { sex: "MALE" } })
  await db().participation.updateMany({ data: { wheelchair: false } })
  const hotel = { eventId, hotelId: null, name: "云溪宾馆", address: "", phone: "" }
  const { id: hotelId } = accepted(await saveHotel(organiser, hotel, NOW))
  accepted(await saveRooms(organiser, saveRoomsInput.parse({ eventId, hotelId, numbers: "301-305", beds: 2 }), NOW))
  accepted(await saveGroupNeed(organiser, { eventId, groups: ["DEPUTY"], ...NIGHTS }, NOW))
  for (const name of ["1号车", "2号车"])
    accepted(await saveBus(organiser, saveBusInput.parse({ eventId, name, stop: "宾馆门前", seats: 9 }), NOW))
  const busIds = (await db().bus.findMany({ orderBy: { name: "asc" } })).map(({ id }) => id)
  const runs = { eventId, meetingIds: [session.opening, session.debate], busIds, before: 40, after: 10, minutes: 15 }
  accepted(await saveRuns(organiser, saveRunsInput.parse(runs), NOW))
  const lunch = { eventId, name: "午餐", place: "食堂", day: DAY, from: "12:00", to: "12:50" }
  accepted(await saveSitting(organiser, saveSittingInput.parse(lunch), NOW))
  return { ...session, busIds, now }
}

/** Each adopts what is proposed, and returns how many people its page has promised to tell. */
export async function adoptBuses({ organiser, eventId }: SmallSession, anew = false): Promise<number> {
  const now = clock.now()
  const page = await busesFor(organiser, eventId, now)
  const wish = { anew, lodgedOnly: false }
  const proposal = proposeRiders(page, page.context, wish, page.now)
  const promised = await toldOfRiders(page.event, proposal, now)
  accepted(await adoptRiders(organiser, { ...wish, eventId, seen: proposal.seen }, now))
  return promised
}
export async function adoptBeds({ organiser, eventId }: SmallSession): Promise<number> {
  const now = clock.now()
  const { event } = await busesFor(organiser, eventId, now)
  const { changes, seen } = await allocationProposal(event, "all", now)
  const promised = await toldOfStays(event, changes, now)
  accepted(await adoptAllocation(organiser, { eventId, scope: "all", seen }, now))
  return promised
}

/** All that each person's page shows of beds, buses and meals, and their rides and trips by plain SQL. */
export async function pages(eventId: string): Promise<Record<string, string[]>> {
  const now = clock.now()
  const shown: [name: string, line: string][] = []
  for (const { id, person } of await db().participation.findMany({ where: { eventId }, include: { person: true } })) {
    const reader = { eventId, participationId: id, now: toMinutes(now), meetings: [], stateOf: () => null }
    // Another leader alone is not worth a message to the riders.
    for (const { sentence } of await linesOfPerson(reader, ["lodging", "buses", "meals"]))
      shown.push([person.name, JSON.stringify([sentence.key, { ...sentence.values, leader: "", led: "" }])])
  }
  const trips = await db().$queryRaw<{ name: string; line: string }[]>`
    WITH halt AS (
      SELECT stop.*, trip."startsAt", trip."endsAt", car.plate, driving.name AS driver, riding.name AS rider FROM "TripStop" stop
      JOIN "Trip" trip ON trip.id = stop."tripId" AND trip.state <> 'CANCELLED' JOIN "Vehicle" car ON car.id = trip."vehicleId"
      JOIN "Driver" d ON d.id = trip."driverId" JOIN "Person" driving ON driving.id = d."personId"
      JOIN "CarRider" r ON r."requestId" = stop."requestId" JOIN "Person" riding ON riding.id = r."personId" WHERE trip."endsAt" > ${now})
    SELECT rider AS name, concat(at, "placeId", plate, driver) AS line FROM halt WHERE kind = 'PICK_UP'
    UNION SELECT driver, concat("startsAt", at, "placeId", plate, rider) FROM halt`
  const byName: Record<string, string[]> = {}
  for (const [name, line] of [...shown, ...trips.map(({ name, line }) => [name, line])])
    byName[name] = [...new Set([...(byName[name] ?? []), line])].sort()
  return byName
}

/** The writes among which the walk chooses. Some are refused, and some change nothing. */
export async function writesOf(session: Awaited<ReturnType<typeof prepared>>, seed: number) {
  const { organiser: actor, eventId, busIds, opening, debate } = session
  const pick = pickerOf(randomOf(seed))
  const places = await smallFleet("2027-01-01", actor.id, session.checker.id)
  const people = await db().participation.findMany({ where: { eventId }, orderBy: { id: "asc" } })
  const deputies = people.filter(({ category }) => category === "DEPUTY")
  const someone = (): string => pick(deputies).id
  const wish = {
    fromId: places.get("县政府"),
    toId: places.get("东山镇"),
    payer: { kind: "event", id: eventId },
  } as const
  const asked = {
    ...wish,
    at: toMinutes(at("2027-01-14", "09:00")),
    riderIds: [people[0].personId],
    purpose: "调研",
    originKind: "form",
  }
  const { requestId } = accepted(await inTransaction((tx) => makeRequest(tx, actor, asked, NOW)))
  const arrival = { eventId, participationId: deputies[1].id, due: "2027-01-12T15:00", station: "县政府" }
  accepted(await saveArrival(actor, saveArrivalInput.parse({ ...arrival, destination: "东山镇" }), NOW))
  const first = { orderBy: { id: "asc" } } as const
  return {
    riders: () => adoptBuses(session, pick([true, false])),
    rider: () =>
      seatRiders(
        actor,
        { eventId, participationIds: [someone()], meetingId: pick([null, opening]), to: pick([...busIds, "ownWay"]) },
        clock.now(),
      ),
    departure: () => {
      const run = { eventId, meetingIds: [pick([opening, debate])], busIds: [pick(busIds)], after: 10, minutes: 15 }
      return saveRuns(actor, saveRunsInput.parse({ ...run, before: pick([30, 40, 50]) }), clock.now())
    },
    async bus() {
      const { id: busId, ...bus } = await db().bus.findUnique({ where: { id: pick(busIds) } })
      const other = pick([{ plate: pick(["云A1", "云A2"]) }, { leaderId: pick([null, people[4].id]) }, { seats: 8 }])
      return saveBus(actor, saveBusInput.parse({ ...bus, busId, ...other }), clock.now())
    },
    pickUp: () => sendPickUps(actor, { eventId, destination: "" }, clock.now()),
    delay: () => delayArrival(actor, { ...arrival, lateMinutes: pick([10, 20, 30]) }, clock.now()),
    beds: () => adoptBeds(session),
    async bed() {
      const participationId = someone()
      const was = (await db().stay.findFirst({ where: { participationId } }))?.roomId ?? null
      const roomId = pick([
        null,
        ...(await db().hotelRoom.findMany({ orderBy: { number: "asc" } })).map(({ id }) => id),
      ])
      // Whoever is taken out keeps the nights that have passed, which their page goes on showing.
      const to = clock.now() > NOW ? (roomId ?? was) : roomId
      return moveGuests(actor, { eventId, moves: [{ participationId, was, roomId: to, pinned: false }] }, clock.now())
    },
    nights: () => {
      const need = {
        eventId,
        participationId: someone(),
        how: "bed",
        ...NIGHTS,
        leavesOn: pick(["2027-01-14", "2027-01-15"]),
      }
      return saveNeed(actor, saveNeedInput.parse(need), clock.now())
    },
    async meal() {
      const { id: sittingId, revision } = await db().sitting.findFirst(first)
      const sitting = { eventId, sittingId, revision, name: "午餐", day: DAY, from: "12:00", to: "12:50" }
      const served = {
        place: pick(["食堂", "食堂", "二楼"]),
        waveSize: pick([0, 2]),
        audience: pick(["everybody", "lodged"]),
      }
      return saveSitting(actor, saveSittingInput.parse({ ...sitting, ...served }), clock.now())
    },
    async choice() {
      const sittingIds = [(await db().sitting.findFirst(first)).id]
      const choice = pick(["", "packed", "skips"] as const)
      return chooseMeals(actor, { eventId, sittingIds, participationIds: [someone()], choice }, clock.now())
    },
    async dispatch() {
      const ids = (await db().carRequest.findMany(first)).map(({ id }) => id)
      return inTransaction((tx) => dispatchRequests(tx, actor, ids, clock.now()))
    },
    request: () => {
      const change = { requestId, at: asked.at + pick([0, 30]), riderIds: [pick(deputies).personId] }
      return inTransaction((tx) => changeRequest(tx, actor, change, clock.now()))
    },
    async plate() {
      const trip = await db().trip.findFirst({ where: { state: "PLANNED" }, ...first })
      const { id, name, seats, driverId } = await db().vehicle.findFirst({ where: { id: trip?.vehicleId }, ...first })
      const plate = `${name.slice(0, 1)}${pick(["A1", "B2", "C3"])}`
      return enterVehicle(actor, vehicleInput.parse({ vehicleId: id, name, seats, driverId, plate }))
    },
    async board() {
      const day = "2027-01-14"
      const plan = await planOfDay(db(), day, clock.now())
      const [trip] = plan.trips
      if (!trip) return 0
      const draft = pick([
        { put: [], cancel: [trip.id] },
        { put: [{ ...trip, driverId: pick(plan.drivers).id }], cancel: [] },
      ])
      accepted(await carryOutDraft(actor, { ...draft, day, seen: planSeen(plan) }, clock.now()))
      return peopleTold(plan, draft).length
    },
    undo: () => undoNewest(actor),
  }
}
