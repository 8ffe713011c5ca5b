import type { Writing } from "@/lib/core/contracts/change"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { type Arrangements, type Difference, differencesOf } from "@/lib/session/itineraries/rules/arrangements"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { tellUnlisted } from "@/lib/session/itineraries/store/tell-differences"
import { schedulePart } from "../queries/arrangements"
import { type BusDriver, driverKey, loadDrivenBuses, loadTrips } from "../queries/drivers"

type Trips = { readonly drivers: readonly BusDriver[]; readonly byDriver: Arrangements }

async function readTrips({ tx, event, now }: Writing, plan: PlanSnapshot | undefined): Promise<Trips> {
  if (!plan) return { drivers: [], byDriver: new Map() }
  const driven = await loadDrivenBuses(tx, event.id)
  return { drivers: driven.map(({ driver }) => driver), byDriver: await loadTrips({ tx, event, plan, now }, driven) }
}

/** A hired driver becomes a person with their first message. */
async function tellDrivers(writing: Writing, before: Trips, after: Trips): Promise<string[]> {
  const { tx } = writing
  const differences = differencesOf(before.byDriver, after.byDriver)
  const drivers = new Map([...before.drivers, ...after.drivers].map((driver) => [driverKey(driver), driver]))
  const byPerson = new Map<string, Difference[]>()
  for (const [key, { personId, name, phone }] of drivers) {
    const own = differences.get(key)
    if (own) byPerson.set(personId ?? (await unnoted(tx, () => tx.person.create({ data: { name, phone } }))).id, own)
  }
  return tellUnlisted(writing, schedulePart, byPerson)
}

/** Call it before buses, runs or meetings are written. The result tells each driver whose trips differ, and returns those to call. */
export async function watchDrivers(writing: Writing): Promise<() => Promise<string[]>> {
  const plan = (await latestPublished(writing.tx, writing.event.id))?.snapshot
  const before = await readTrips(writing, plan)
  return async () => tellDrivers(writing, before, await readTrips(writing, plan))
}

/** Tells each driver whose trips differ between two plans. Without the `last` one, all their trips are new. */
export const tellDriversOfPlan = async (writing: Writing, plan: PlanSnapshot, last?: PlanSnapshot): Promise<string[]> =>
  tellDrivers(writing, await readTrips(writing, last), await readTrips(writing, plan))

/** These meetings have been put back with their runs, so their trips are new to the drivers. */
export async function tellDriversOfRestored(writing: Writing, ids: readonly string[]): Promise<void> {
  const { tx, event } = writing
  if ((await tx.busRun.count({ where: { meetingId: { in: [...ids] } } })) === 0) return
  const plan = (await latestPublished(tx, event.id))?.snapshot
  if (plan)
    await tellDriversOfPlan(writing, plan, { ...plan, meetings: plan.meetings.filter(({ id }) => !ids.includes(id)) })
}
