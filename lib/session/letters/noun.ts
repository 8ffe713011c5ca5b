import type { Noun } from "@/lib/core/contracts/noun"
import { withChoice } from "@/lib/core/findings/rules/with-choice"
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
