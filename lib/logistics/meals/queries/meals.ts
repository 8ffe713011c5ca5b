import type { EventState } from "@/lib/core/contracts/change"
import { eventFor } from "@/lib/core/events/queries/access"
import { columnsRead, readEventRows } from "@/lib/core/events/queries/rows"
import type { EventHead } from "@/lib/core/events/schema"
import { displayNames } from "@/lib/core/people/rules/display-names"
import { peopleTables } from "@/lib/core/people/tables"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { mayPlanLogistics, mayReadLogistics, maySeeNeeds } from "@/lib/logistics/buses/policy"
import { busesOf } from "@/lib/logistics/buses/queries/buses"
import { lodgingOf } from "@/lib/logistics/lodging/queries/lodging"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { unitTables } from "@/lib/session/unit-receipts/tables"
import { mealFacts } from "../facts"
import type { MealContext } from "../rules/count"
import type { MealFacts } from "../schema"
import { mealTables } from "../tables"

/** Those that the facts read, and those that lead them to their event. */
const TABLES = { ...peopleTables, ...unitTables, ...mealTables }

export type EventMeals = MealFacts & { readonly context: MealContext }

/**
 * The meals of an event. `given`: its people and meetings, if not as stored. `only`: what these people eat, without the kitchen's orders,
 * which list everybody. Callers check permissions.
 */
export async function mealsOf(
  event: EventHead,
  tx: Tx = db(),
  given?: EventState,
  only?: readonly string[],
): Promise<EventMeals> {
  const { buses, context } = await busesOf(event, tx, given, only)
  const { participants, presence, meetings, rooms } = context
  const lodging = await lodgingOf(event, tx, { participants, presence }, only)
  const earlier = { event, participants, presence, meetings, rooms, lodging, buses, now: toMinutes(clock.now()) }
  const { Sitting = [], ...others } = columnsRead(TABLES, [mealFacts])
  const columns = { ...others, Sitting: Sitting.filter((name) => !only || name !== "kitchenOrder") }
  const rows = await readEventRows(TABLES, event.id, { columns, only, tx })
  const { meals } = mealFacts.of(rows, earlier)
  return { ...meals, context: { ...earlier, diets: meals.diets, along: meals.along } }
}

/** The meals for a user. Null when they may not see them. Who keeps which diet is shown only with `seesNeeds`. */
export async function mealsFor(actor: Actor, eventId: string, now: Date) {
  const access = mayReadLogistics(actor) ? await eventFor(actor, eventId) : null
  if (!access) return null
  const { event, membership } = access
  const meals = await mealsOf(event)
  const names = displayNames(meals.context.participants)
  return {
    ...meals,
    event,
    now: toMinutes(now),
    nameOf: (id: string): string => names.get(id) ?? "",
    mayPlan: mayPlanLogistics(actor, membership),
    seesNeeds: maySeeNeeds(actor, membership),
  }
}
export type MealPageData = NonNullable<Awaited<ReturnType<typeof mealsFor>>>
