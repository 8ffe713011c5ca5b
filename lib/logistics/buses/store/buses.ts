import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { returnsInTheWay } from "../rules/shuttles"
import {
  MOST_BUSES,
  type removeBusInput,
  type removeRunsInput,
  type saveBusInput,
  type saveRunsInput,
} from "../schema/inputs"
import { holdBuses, releaseBus } from "./holds"
import { inBuses } from "./write"

type BusInput = z.output<typeof saveBusInput>

/** What was typed, and for what was left empty that of the vehicle. */
async function detailsOf(
  tx: Tx,
  input: BusInput,
): Promise<Outcome<Pick<BusInput, "plate" | "driverName" | "driverPhone"> & { seats: number }>> {
  const typed = pick(input, ["plate", "driverName", "driverPhone"])
  if (!input.vehicleId)
    return input.seats ? accept({ ...typed, seats: input.seats }) : refuse({ code: "bus_needs_seats", input: "seats" })
  const vehicle = await tx.vehicle.findUnique({
    where: { id: input.vehicleId },
    select: { seats: true, plate: true, driver: { select: { person: { select: { name: true, phone: true } } } } },
  })
  if (!vehicle) return refuse({ code: "changed_meanwhile" })
  const { seats = vehicle.seats } = input
  if (seats > vehicle.seats) return refuse({ code: "bus_larger_than_vehicle", input: "seats", seats: vehicle.seats })
  const driver = input.driverName === "" ? vehicle.driver?.person : undefined
  return accept({
    seats,
    plate: vehicle.plate || input.plate,
    driverName: driver?.name ?? input.driverName,
    driverPhone: input.driverPhone || (driver?.phone ?? ""),
  })
}

/**
 * Adds or changes a bus. Fewer seats than it has riders become a finding. Refusals: changed_meanwhile, bus_name_taken, no_such_person,
 * leads_other_bus, bus_needs_seats, bus_larger_than_vehicle, too_many_records, and those of `holdBuses`.
 */
export const saveBus = (actor: UserActor, input: BusInput, now: Date) =>
  inBuses(actor, input.eventId, now, async (writing, { buses: { buses }, context }) => {
    const { tx, event } = writing
    const before = buses.find(({ id }) => id === input.busId)
    if (input.busId && (await isOutdated(tx, { id: input.busId }, before?.revision, input.revision)))
      return refuse({ code: "changed_meanwhile" })
    const others = buses.filter((bus) => bus !== before)
    if (others.length >= MOST_BUSES) return refuse({ code: "too_many_records", most: MOST_BUSES })
    if (others.some(({ name }) => name === input.name)) return refuse({ code: "bus_name_taken", input: "name" })
    if (input.leaderId && !listedAs(context.participants, input.leaderId))
      return refuse({ code: "no_such_person", input: "leaderId" })
    const led = others.find(({ leaderId }) => leaderId !== null && leaderId === input.leaderId)
    if (led) return refuse({ code: "leads_other_bus", input: "leaderId", bus: led.name })
    const details = await detailsOf(tx, input)
    if (!details.ok) return details
    const data = { ...pick(input, ["name", "stop", "leaderId", "vehicleId"]), ...details.value }
    const isSameVehicle =
      (await tx.bus.count({
        where: { id: before?.id ?? "", vehicleId: input.vehicleId, driverName: data.driverName },
      })) > 0
    const { id } = before
      ? await tx.bus.update({ where: { id: before.id }, data: { ...data, revision: { increment: 1 } } })
      : await tx.bus.create({ data: { ...data, eventId: event.id } })
    const audited = (bus: Pick<typeof data, "name" | "seats" | "leaderId">) => ({
      name: bus.name,
      capacity: bus.seats,
      ownerId: bus.leaderId,
    })
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: before ? "bus.update" : "bus.create",
      subject: { kind: "bus", id, title: input.name },
      before: before && audited(before),
      after: audited(data),
    })
    return holdBuses(writing, [id], isSameVehicle ? [] : context.meetings.map((meeting) => meeting.id))
  })

/** Its riders are left without a bus. Refuses changed_meanwhile. */
export const removeBus = (actor: UserActor, { eventId, busId }: z.output<typeof removeBusInput>, now: Date) =>
  inBuses(actor, eventId, now, async ({ tx }, { buses: { buses } }) => {
    const bus = buses.find(({ id }) => id === busId)
    if (!bus) return refuse({ code: "changed_meanwhile" })
    await releaseBus(tx, eventId, busId)
    await tx.bus.delete({ where: { id: busId } })
    await writeAudit(tx, actor, { eventId, action: "bus.delete", subject: { kind: "bus", id: busId, title: bus.name } })
    return accept(null)
  })

/** Lets each of the buses run to each of the meetings, without a way back that clashes with the next way out.
 * Refusals: run_incomplete, run_without_legs, changed_meanwhile, and those of `holdBuses`. */
export const saveRuns = (
  actor: UserActor,
  { eventId, meetingIds, busIds, ...input }: z.output<typeof saveRunsInput>,
  now: Date,
) =>
  inBuses(actor, eventId, now, async (writing, { buses: { buses }, context }) => {
    const { tx } = writing
    const meetings = scheduledOf(context.meetings).filter(({ id }) => meetingIds.includes(id))
    const chosen = buses.filter(({ id }) => busIds.includes(id)).map(({ id }) => id)
    if (meetingIds.length === 0 || busIds.length === 0) return refuse({ code: "run_incomplete" })
    if (meetings.length < new Set(meetingIds).size || chosen.length < new Set(busIds).size)
      return refuse({ code: "changed_meanwhile" })
    if (input.before === undefined && input.after === undefined)
      return refuse({ code: "run_without_legs", input: "before" })
    const data = { before: input.before ?? null, after: input.after ?? null, minutes: input.minutes, stop: input.stop }
    await tx.busRun.updateMany({ where: { meetingId: { in: meetingIds }, busId: { in: chosen } }, data })
    await tx.busRun.createMany({
      data: meetings.flatMap(({ id: meetingId }) => chosen.map((busId) => ({ ...data, meetingId, busId }))),
      skipDuplicates: true,
    })
    const staying = { meetingId: { in: returnsInTheWay(meetings, data) }, busId: { in: chosen } }
    await tx.busRun.updateMany({ where: staying, data: { after: null } })
    await writeAudit(tx, actor, {
      eventId,
      action: "bus.runs",
      subject: { kind: "bus", id: eventId, title: writing.event.shortTitle },
      after: { meetings: meetings.map(({ title }) => title), minutes: input.minutes },
    })
    return holdBuses(writing, chosen, meetingIds)
  })

/** Those who had a seat on them for this meeting alone lose it. Refuses changed_meanwhile. */
export const removeRuns = (
  actor: UserActor,
  { eventId, meetingId, busIds }: z.output<typeof removeRunsInput>,
  now: Date,
) =>
  inBuses(actor, eventId, now, async (writing, { buses: { runs }, context }) => {
    const { tx } = writing
    const meeting = context.meetings.find(({ id }) => id === meetingId)
    const running = runs
      .filter((run) => run.meetingId === meetingId && busIds.includes(run.busId))
      .map(({ busId }) => busId)
    if (!meeting || running.length === 0) return refuse({ code: "changed_meanwhile" })
    const where = { meetingId, busId: { in: running } }
    await tx.busRun.deleteMany({ where })
    await tx.rideChoice.deleteMany({ where })
    await writeAudit(tx, actor, {
      eventId,
      action: "bus.runs_removed",
      subject: { kind: "meeting", id: meetingId, title: meeting.title },
    })
    return holdBuses(writing, running)
  })
