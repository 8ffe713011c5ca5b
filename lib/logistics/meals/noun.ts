import { AWAY, GONE, LOSSES, PLACED } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { withChoice } from "@/lib/core/findings/rules/with-choice"
import { mealChecks } from "./checks"
import { mealFacts } from "./facts"
import { mealTables } from "./tables"

export const meals = {
  name: "meals",
  tables: mealTables,
  facts: mealFacts,
  checks: [mealChecks],
  mendPages: { meals: { area: "logistics", path: ({ subject }) => withChoice("meals", "sitting", subject) } },
  changes: [
    {
      kinds: [...AWAY, "added", "regrouped", "moved", "relocated"],
      tables: "Sitting MealChoice",
      answeredBy: ["counts"],
    },
    { kinds: ["regrouped"], answeredBy: ["waves"] },
    { kinds: ["regrouped"], followedBy: "lib/logistics/meals/queries/arrangements.ts" },
    { kinds: ["moved"], answeredBy: ["days"] },
    { kinds: ["eventDays"], answeredBy: ["lastMeals"] },
    { kinds: [...AWAY, "added", "removed", "regrouped", ...PLACED, "cancelled"], namedBy: ["meal_order_changed"] },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list", "meal_order_changed"] },
    { kinds: GONE, followedBy: "lib/logistics/meals/rules/count.ts" },
    { kinds: ["moved", "eventDays"], namedBy: ["day_without_meals", "meal_beyond_event"] },
    { kinds: ["visitDays"], followedBy: "lib/logistics/visits/store/days.ts" },
    {
      kinds: ["renamed", "reranked", "agendaChanged", ...LOSSES],
      notConcerned: "A sitting goes by who is there at its time, and this alone does not change that.",
    },
  ],
} satisfies Noun
