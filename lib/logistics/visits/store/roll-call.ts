import type { z } from "zod"
import { requestsOfOrigin } from "@/lib/cars/cars/queries/requests"
import { writeAudit } from "@/lib/core/audit/store"
import { maySeeEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { inEventAs } from "@/lib/core/events/store/lock"
import { type DelegateActor, THE_PROGRAM, type UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { Received } from "@/lib/kernel/offline"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { LeaderView } from "@/lib/logistics/buses/schema"
import type { BoardingDeed } from "@/lib/logistics/buses/schema/inputs"
import { ridersShownTo } from "@/lib/logistics/buses/store/leader"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { calledDepartures } from "../queries/roll-call"
import { visitOf } from "../queries/visit"
import { departureKey, marksWithout, rollCallMarks } from "../rules/roll-call"
import { RIDE_ORIGIN } from "../schema"
import type { busLeaderInput } from "../schema/inputs"
import { inVisit } from "./open"

// The roll-call of an inspection, on the page of a bus leader. Its bus has a leader and no runs: it follows the programme and the cars.

/** Names who calls the roll, or nobody. Refuses no_such_person. */
export const saveBusLeader = (actor: UserActor, { eventId, leaderId }: z.output<typeof busLeaderInput>, now: Date) =>
  inVisit(actor, eventId, now, async ({ tx, visit, audit }) => {
    const people = visit.kind === "inspection" ? [...visit.visitors, ...visit.hosts] : []
    const leader = people.find(({ id }) => id === leaderId)
    if (leaderId !== "" && !leader) return refuse({ code: "no_such_person" })
    const known = await tx.bus.findFirst({ where: { eventId } })
    const before = people.find(({ id }) => id === known?.leaderId)
    if (before === leader) return accept(null)
    const name = wordsFor(officeLocale(), "visits")("rollCall.bus")
    if (known) await tx.bus.update({ where: { id: known.id }, data: { leaderId: leaderId || null } })
    else await tx.bus.create({ data: { eventId, name, leaderId, seats: people.length } })
    await audit("visit.bus_leader", { before: { name: before?.name ?? "" }, after: { name: leader?.name ?? "" } })
    return accept(null)
  })

export const isOnVisit = async ({ eventId }: DelegateActor): Promise<boolean> =>
  (await db().visit.count({ where: { eventId } })) > 0

const busLedBy = (tx: Tx, { participationId }: DelegateActor) =>
  tx.bus.findFirst({ where: { leaderId: participationId, event: { visit: { cancelledAt: null } } } })

/** The departures with their riders, and the car that drives next. Null for anybody but the leader, and once the visit is cancelled. */
export async function rollCallView(leader: DelegateActor, now: Date): Promise<LeaderView | null> {
  const bus = await busLedBy(db(), leader)
  const event = bus && (await eventFor(THE_PROGRAM, leader.eventId))?.event
  const visit = event && (await visitOf(event))
  if (!bus || !event || !visit) return null
  const requests = await requestsOfOrigin(db(), RIDE_ORIGIN, [event.id])
  const cars = requests.flatMap(({ rides }) => rides)
  const car = cars.find(({ dropOffAt }) => dropOffAt >= toMinutes(now)) ?? cars.at(-1)
  const departures = await calledDepartures(event, visit, requests)
  const ids = [...new Set(departures.flatMap(({ riders }) => riders))]
  return {
    zone: event.zone,
    bus: {
      name: car?.vehicleName ?? bus.name,
      plate: car?.plate ?? "",
      driverName: car?.driverName ?? "",
      driverPhone: car?.driverPhone ?? "",
    },
    people: await ridersShownTo(leader, bus, ids, now),
    rides: departures,
  }
}

/** As `markBoarding`, where the run is a row of the programme or a request for a car. Refuses not_bus_leader. */
export const markRollCall = (leader: DelegateActor, entry: Received<BoardingDeed>): Promise<Outcome<null>> =>
  inEventAs(THE_PROGRAM, leader.eventId, maySeeEvent, async (tx, { id: eventId }) => {
    const { runId, leg, mark, participationIds } = entry.deed
    const bus = await busLedBy(tx, leader)
    const stop = await tx.visitStop.findFirst({ where: { id: runId, eventId } })
    const isCar = (await tx.carRequest.count({ where: { id: runId, originKind: RIDE_ORIGIN, originKey: eventId } })) > 0
    const keeper = isCar ? await tx.visit.findUnique({ where: { eventId } }) : stop
    if (!bus || !keeper) return refuse({ code: "not_bus_leader" })
    const marks = rollCallMarks.parse(keeper.rollCall)
    const key = isCar ? departureKey(runId, leg) : leg
    const made = { mark, at: +entry.at, nonce: entry.nonce }
    const riders = await tx.participation.findMany({ where: { eventId, id: { in: participationIds } } })
    const marked = riders.filter(({ id }) => {
      const known = marks[key]?.[id]
      return !known || (known.nonce !== made.nonce && known.at <= made.at)
    })
    if (marked.length === 0) return accept(null)
    const rollCall = { ...marks, [key]: { ...marks[key], ...Object.fromEntries(marked.map(({ id }) => [id, made])) } }
    if (isCar) await tx.visit.update({ where: { eventId }, data: { rollCall } })
    else await tx.visitStop.update({ where: { id: runId }, data: { rollCall } })
    const subject = { kind: "bus", id: bus.id, title: bus.name }
    await writeAudit(tx, leader, { eventId, action: "bus.boarding", subject, after: { people: marked.length } })
    return accept(null)
  })

/** Takes a rider's marks out of the visit and its programme, in the caller's transaction. */
export async function dropMarks(tx: Tx, eventId: string, participationId: string): Promise<void> {
  const gone = { ids: new Set([participationId]) }
  const { rollCall: own } = await tx.visit.findUniqueOrThrow({ where: { eventId } })
  const kept = marksWithout(own, gone)
  if (kept !== own) await tx.visit.update({ where: { eventId }, data: { rollCall: rollCallMarks.parse(kept) } })
  for (const { id, rollCall } of await tx.visitStop.findMany({ where: { eventId } })) {
    const rest = marksWithout(rollCall, gone)
    if (rest !== rollCall) await tx.visitStop.update({ where: { id }, data: { rollCall: rollCallMarks.parse(rest) } })
  }
}
