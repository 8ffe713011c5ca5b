import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes, type Interval } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { mayDispatch } from "../policy"
import { daySpan, planOf, planOfDay } from "../queries/plan"
import { plainTrip } from "../rules/effects"
import { planSeen } from "../rules/rides"
import { changeRecord } from "../schema/record"
import {
  type CarPlan,
  type ChangeKind,
  type draftInput,
  type endOutageInput,
  OUTAGE,
  type undoInput,
} from "../schema/trip"
import { withCars } from "./lock"
import { type Written, writeDraft } from "./write"

/** So many changes of one day can be taken back. */
export const MOST_CHANGES = 100

/** Keeps what is needed to take a change back. */
export async function recordChange(
  tx: Tx,
  actor: Actor,
  plan: CarPlan,
  head: { day: string; kind: ChangeKind },
  { before, after, outageId }: Written,
): Promise<void> {
  if (before.length + after.length === 0 && !outageId) return
  const riding = new Set(before.flatMap(({ stops }) => stops.map(({ requestId }) => requestId)))
  const revisions = Object.fromEntries(
    plan.requests.filter(({ id }) => riding.has(id)).map(({ id, revision }) => [id, revision]),
  )
  const record = changeRecord.freeze({ before, after, revisions, outageId })
  await tx.carChange.create({ data: { ...head, record, byName: actor.name, at: fromMinutes(plan.now) } })
  const [oldest] = await tx.carChange.findMany({
    where: { day: head.day },
    orderBy: { id: "desc" },
    skip: MOST_CHANGES,
    take: 1,
  })
  if (oldest) await tx.carChange.deleteMany({ where: { day: head.day, id: { lte: oldest.id } } })
}

/** The plan of a day, and of whatever else these spans reach. */
async function planReaching(tx: Tx, day: string, spans: readonly Interval[], now: Date): Promise<CarPlan> {
  const whole = daySpan(day, (await officeSettingsOf(tx)).zone)
  return planOf(tx, [whole, ...spans.filter(({ from, to }) => from < whole.from || to > whole.to)], now)
}

/**
 * Carries out what the dispatcher has seen on the board, and tells whom it touches. Refuses car_plan_changed when the day is no
 * longer as it was seen, and else as `judgeDraft`.
 */
export const carryOutDraft = (actor: Actor, { day, seen, kind, ...draft }: z.output<typeof draftInput>, now: Date) =>
  withCars(actor, mayDispatch, async (tx): Promise<Outcome<{ toCall: string[] }>> => {
    if (planSeen(await planOfDay(tx, day, now)) !== seen) return refuse({ code: "car_plan_changed" })
    const plan = await planReaching(tx, day, [...draft.put, ...(draft.outage ? [draft.outage] : [])], now)
    if (draft.put.some((trip) => trip.id !== "" && !plan.trips.some(({ id }) => id === trip.id)))
      return refuse({ code: "car_plan_changed" })
    // The board shows one day. Riders of later days lose the vehicle too, and wait for another.
    const unseen = plan.trips.filter(
      ({ id, state, vehicleId, driverId, from, to }) =>
        state === "PLANNED" &&
        draft.outage !== undefined &&
        [vehicleId, driverId].includes(draft.outage.subjectId) &&
        from < draft.outage.to &&
        to > draft.outage.from &&
        !draft.cancel.includes(id) &&
        !draft.put.some((trip) => trip.id === id),
    )
    const written = await writeDraft(tx, actor, plan, {
      ...draft,
      cancel: [...draft.cancel, ...unseen.map(({ id }) => id)],
    })
    if (!written.ok) return written
    await recordChange(tx, actor, plan, { day, kind }, written.value)
    return accept({ toCall: written.value.toCall })
  })

/**
 * Takes a change of the board back, and tells whom that touches. A trip that it had made is cancelled, and keeps its number; one
 * that it had cancelled returns under its number. Refuses car_change_overtaken when its trips or requests have changed since.
 */
export const undoChange = (actor: Actor, { changeId }: z.output<typeof undoInput>, now: Date) =>
  withCars(actor, mayDispatch, async (tx): Promise<Outcome<{ toCall: string[] }>> => {
    const change = await tx.carChange.findFirst({ where: { id: BigInt(changeId), undoneAt: null } })
    if (!change) return refuse({ code: "car_change_overtaken" })
    const { before, after, revisions, outageId } = changeRecord.open(change.record)
    if (outageId) await tx.occupancy.deleteMany({ where: { id: outageId, cause: OUTAGE } })
    const plan = await planReaching(tx, change.day, [...before, ...after], now)
    const standing = new Map(plan.trips.map((trip) => [trip.id, plainTrip(trip)]))
    const isAsLeft =
      [...before, ...after].every(({ id }) =>
        isSame(
          standing.get(id),
          after.find((trip) => trip.id === id),
        ),
      ) &&
      Object.entries(revisions).every(
        ([id, revision]) => plan.requests.find((request) => request.id === id)?.revision === revision,
      )
    if (!isAsLeft) return refuse({ code: "car_change_overtaken" })
    const cancel = after.map(({ id }) => id).filter((id) => !before.some((trip) => trip.id === id))
    const written = await writeDraft(tx, actor, plan, { put: before, cancel, sharingAgreed: true })
    if (!written.ok) return written
    await tx.carChange.update({ where: { id: change.id }, data: { undoneAt: now } })
    await writeAudit(tx, actor, { action: "trip.undo", subject: { kind: "trip", id: changeId, title: change.day } })
    return accept({ toCall: written.value.toCall })
  })

/** The vehicle or driver is available again from now on. Trips that went to others stay with them. */
export const endOutage = (actor: Actor, { outageId }: z.output<typeof endOutageInput>, now: Date) =>
  withCars(actor, mayDispatch, async (tx): Promise<Outcome<null>> => {
    const outage = await tx.occupancy.findFirst({ where: { id: outageId, cause: OUTAGE, to: { gt: now } } })
    if (!outage) return accept(null)
    if (outage.from >= now) await tx.occupancy.delete({ where: { id: outageId } })
    else await tx.occupancy.update({ where: { id: outageId }, data: { to: now } })
    await writeAudit(tx, actor, {
      action: "fleet.outage_end",
      subject: { kind: "fleet", id: outage.subjectId, title: outage.title },
    })
    return accept(null)
  })
