import { AWAY, GONE, OF_FLEET, OF_MEETING } from "@/lib/core/contracts/change-kinds"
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
  changes: [
    { kinds: ["moved", "relocated"], answeredBy: ["notice"] },
    { kinds: [...OF_MEETING, "eventDays", "roomLost"], namedBy: ["letter_behind_plan"] },
    { kinds: ["renamed"], namedBy: ["letter_differs"] },
    {
      kinds: [...AWAY, "added", "removed", "regrouped", "reranked", ...GONE, "visitDays", "seatLost", ...OF_FLEET],
      notConcerned: "An official paper is addressed to units, and says what is held when and where.",
    },
  ],
} satisfies Noun
