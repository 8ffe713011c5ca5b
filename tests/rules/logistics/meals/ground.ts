import { shuttlesOf } from "@/lib/logistics/buses/rules/shuttles"
import type { BusContext, BusPlan } from "@/lib/logistics/buses/schema"
import type { MealContext } from "@/lib/logistics/meals/rules/count"
import type { Sitting } from "@/lib/logistics/meals/schema"
import { NINE } from "@/tests/rules/workflows/readiness/clean-event"
import { EVENT } from "../buses/ground"

export const NOON = NINE + 180

/** A buffet for everybody from twelve to one. */
export const sitting = (id: string, more: Partial<Sitting> = {}): Sitting => ({
  id,
  name: "午餐",
  place: "云溪宾馆餐厅",
  from: NOON,
  to: NOON + 60,
  meetingId: null,
  style: "buffet",
  audience: "everybody",
  categories: [],
  extra: 0,
  extraPacked: 0,
  waveSize: 0,
  waves: [],
  priceFen: 6000,
  note: "",
  choices: new Map(),
  ordered: null,
  amended: false,
  served: null,
  revision: 0,
  ...more,
})

const NO_BUSES = { buses: [], runs: [], seats: [] }

export const mealContext = (
  around: BusContext,
  more: object = {},
  plan: BusPlan = NO_BUSES,
  arrivals: readonly object[] = [],
): MealContext => ({
  ...around,
  event: EVENT,
  now: 0,
  diets: new Map(),
  along: new Map(),
  lodging: { needs: [], stays: [] },
  buses: { ...plan, arrivals, shuttles: shuttlesOf(plan, around) },
  ...more,
})
