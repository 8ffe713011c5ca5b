import { withChoice } from "@/lib/findings/rules/with-choice"
import type { Noun } from "@/lib/nouns/schema"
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
