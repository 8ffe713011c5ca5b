import { withChoice } from "@/lib/findings/rules/with-choice"
import type { Noun } from "@/lib/nouns/schema"
import { mealChecks } from "./checks"
import { mealFacts } from "./facts"
import { mealTables } from "./tables"

export const meals = {
  name: "meals",
  tables: mealTables,
  personalCopy: () => import("./queries/personal-copy"),
  facts: mealFacts,
  checks: [mealChecks],
  mendPages: { meals: { area: "logistics", path: ({ subject }) => withChoice("meals", "sitting", subject) } },
  waiting: () => import("./queries/waiting"),
  meetingLines: () => import("./queries/meeting-lines"),
  personLines: () => import("./queries/person-lines"),
  onChange: () => import("./store/on-change"),
  coverage: () => import("./store/coverage"),
  handbook: () => import("./queries/handbook"),
  archive: () => import("./store/archive"),
} satisfies Noun
