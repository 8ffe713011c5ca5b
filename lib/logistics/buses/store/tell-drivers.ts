import type { Writing } from "@/lib/core/contracts/change"
import { placesInOffice } from "@/lib/core/directory/store/office-list"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import type { Tx } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { type Arrangements, differencesOf } from "@/lib/session/itineraries/rules/arrangements"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { tellUnlisted } from "@/lib/session/itineraries/store/tell-differences"
import { schedulePart } from "../queries/arrangements"
import { type DrivenBus, loadDrivenBuses, loadTrips } from "../queries/drivers"

/** The driven buses of an event, once every hired driver is a person on the office's list, whom a message can be for. */
async function enterDrivers(tx: Tx, eventId: string): Promise<DrivenBus[]> {
  const driven = await loadDrivenBuses(tx, eventId)
  const hired = driven.map(({ driver }) => driver).filter(({ personId }) => personId === null)
  if (hired.length === 0) return driven
  const data = [...new Map(hired.map(({ name, phone }) => [`${name} ${phone}`, { name, phone }])).values()]
  await unnoted(tx, async () => {
    const persons = await tx.person.createManyAndReturn({ data, select: { id: true } })
    await placesInOffice(
      tx,
      persons.map(({ id }) => id),
    )
  })
  return loadDrivenBuses(tx, eventId)
}

const readTrips = async ({ tx, event, now }: Writing, plan: PlanSnapshot | undefined): Promise<Arrangements> =>
  plan ? loadTrips({ tx, event, plan, now }, await enterDrivers(tx, event.id)) : new Map()

const tellDrivers = (writing: Writing, before: Arrangements, after: Arrangements): Promise<string[]> =>
  tellUnlisted(writing, schedulePart, differencesOf(before, after))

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
