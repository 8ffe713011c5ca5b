import { withChoice } from "@/lib/findings/rules/with-choice"
import type { Noun } from "@/lib/nouns/schema"
import { letterChecks } from "./checks"
import { letterFacts } from "./facts"
import { letterTables } from "./tables"

export const letters = {
  name: "letters",
  tables: letterTables,
  checks: [letterChecks],
  facts: letterFacts,
  checkOrder: 150,
  mendPages: { letters: { path: ({ subject }) => withChoice("notices/letters", "letter", subject) } },
} satisfies Noun
