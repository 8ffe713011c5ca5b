import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { Prisma } from "@/lib/generated/prisma/client"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, refuse } from "@/lib/kernel/outcome"
import { mealsOf } from "../queries/meals"
import { countsOf, type Serving, sameServing, seenCounts, servingsOf, withServings } from "../rules/orders"
import { storedWaves, wavesOf } from "../rules/waves"
import type { CountedSitting, Diners } from "../schema"
import type { orderMealInput, servedInput } from "../schema/inputs"
import { inSitting } from "./sittings"
import { sittingSubject } from "./write"

async function writeOrder(
  { tx, actor, event }: Writing,
  sitting: CountedSitting,
  order: Diners | null,
  amended: boolean,
) {
  await tx.sitting.update({ where: { id: sitting.id }, data: { kitchenOrder: order ?? Prisma.DbNull, amended } })
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: amended ? "meal.amend" : order ? "meal.order_meal" : "meal.withdraw",
    subject: sittingSubject(sitting, event.zone),
    before: sitting.ordered && { people: countsOf(sitting.ordered).total },
    after: order && { people: countsOf(order).total },
  })
}

/** 报餐: records that the kitchen has been told the counts that were shown. Refusals: meal_counts_changed, no_such_sitting. */
export const orderMeal = (actor: UserActor, input: z.output<typeof orderMealInput>, now: Date) =>
  inSitting<null>(actor, input, now, async (writing, sitting, { context }) => {
    if (!input.withdraw && input.seen !== seenCounts(sitting)) return refuse({ code: "meal_counts_changed" })
    await writeOrder(writing, sitting, input.withdraw ? null : sitting.diners, false)
    const waves = storedWaves(wavesOf(sitting, context.participants))
    await writing.tx.sitting.update({ where: { id: sitting.id }, data: { waves } })
    return accept(null)
  })

/** Enters how many ate. Refusals: meal_not_begun, no_such_sitting. */
export const enterServed = (actor: UserActor, { served, ...input }: z.output<typeof servedInput>, now: Date) =>
  inSitting<null>(actor, input, now, async ({ tx, event }, sitting) => {
    if (served !== undefined && sitting.from > toMinutes(now))
      return refuse({ code: "meal_not_begun", input: "served" })
    await tx.sitting.update({ where: { id: sitting.id }, data: { served: served ?? null } })
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "meal.serve",
      subject: sittingSubject(sitting, event.zone),
      before: { people: sitting.served },
      after: { people: served ?? null },
    })
    return accept(null)
  })

/** One person's place in one order, as it was before it was amended. `packed` null: they were not in it. */
export type Amendment = { readonly sittingId: string; readonly id: string; readonly packed: boolean | null }

/** Changes what these people get in one order, and marks it as one that the kitchen has to hear of. */
export async function amendOrder(
  writing: Writing,
  sitting: CountedSitting,
  wanted: readonly (readonly [id: string, serving: Serving | undefined])[],
  along: ReadonlyMap<string, number>,
): Promise<Amendment[]> {
  if (!sitting.ordered || sitting.from <= toMinutes(writing.now)) return []
  const before = servingsOf(sitting.ordered)
  const changed = new Map(wanted.filter(([id, serving]) => !sameServing(before.get(id), serving)))
  if (changed.size > 0) await writeOrder(writing, sitting, withServings(sitting.ordered, changed, along), true)
  return [...changed.keys()].map((id) => ({ sittingId: sitting.id, id, packed: before.get(id)?.packed ?? null }))
}

/** Brings the orders of the sittings to come up to date for these people. `onlyAbsent`: just takes out those who do not eat. */
export async function amendOrders(
  writing: Writing,
  ids: readonly string[],
  { onlyAbsent = false } = {},
): Promise<Amendment[]> {
  const { sittings, along } = await mealsOf(writing.event, writing.tx)
  const amendments: Amendment[] = []
  for (const sitting of sittings) {
    const servings = servingsOf(sitting.diners)
    const wanted = ids.filter((id) => !(onlyAbsent && servings.has(id))).map((id) => [id, servings.get(id)] as const)
    amendments.push(...(await amendOrder(writing, sitting, wanted, along)))
  }
  return amendments
}
