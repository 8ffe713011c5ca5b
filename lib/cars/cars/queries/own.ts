import { isAreaOn } from "@/lib/core/office/queries/areas"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { DelegateActor, LinkHolder } from "@/lib/kernel/actor"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { db, type Tx } from "@/lib/platform/db"
import { placesFor } from "./choices"
import { servedRequests } from "./requests"
import { carRuleOf } from "./rule"

/** Whether the office gives out cars at all. */
export const carsInUse = async (tx: Tx = db()): Promise<boolean> =>
  (await isAreaOn("cars", tx)) && (await tx.carRule.count({ where: { baseId: { not: null } } })) > 0

export const personOfDelegate = async ({ participationId }: DelegateActor): Promise<string> =>
  (await db().participation.findUniqueOrThrow({ where: { id: participationId }, select: { personId: true } })).personId

/** A person's own requests that are not long over, with their cars, and what their form offers. */
export async function ownCars(rider: LinkHolder & { personId: string }, now: Date) {
  const since = { gt: fromMinutes(toMinutes(now) - DAY / 4) }
  const requests = await servedRequests(db(), {
    riders: { some: { personId: rider.personId } },
    state: { not: "CANCELLED" },
    OR: [{ at: since }, { backAt: since }],
  })
  const { zone } = await officeSettingsOf()
  return { zone, requests, baseId: (await carRuleOf()).baseId, places: await placesFor(db(), rider) }
}
