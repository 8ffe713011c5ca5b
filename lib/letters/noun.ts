import { withChoice } from "@/lib/findings/rules/with-choice"
import type { Noun } from "@/lib/nouns/schema"
import { letterChecks } from "./checks"
import { letterFacts } from "./facts"
import { letterTables } from "./tables"

export const letters = {
  name: "letters",
  tables: letterTables,
  checks: [letterChecks],
  waiting: () => import("./queries/waiting"),
  facts: letterFacts,
  checkOrder: 150,
  mendPages: { letters: { path: ({ subject }) => withChoice("notices/letters", "letter", subject) } },
  jobs: () => import("./store/jobs"),
  onChange: () => import("./store/on-change"),
  archive: () => import("./store/archive"),
} satisfies Noun
