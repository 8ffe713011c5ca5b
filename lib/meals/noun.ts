import type { Noun } from "@/lib/nouns/schema"
import { mealFacts } from "./facts"
import { mealTables } from "./tables"

export const meals = {
  name: "meals",
  tables: mealTables,
  facts: mealFacts,
} satisfies Noun
