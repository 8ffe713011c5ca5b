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
} satisfies Noun
