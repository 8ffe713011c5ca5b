import { AWAY, DAYS, GONE, OF_FLEET, OF_MEETING } from "@/lib/core/contracts/change-kinds"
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
    { kinds: ["added", "removed", ...OF_MEETING, "roomLost"], namedBy: ["letter_behind_plan"] },
    { kinds: ["renamed"], namedBy: ["letter_differs"] },
    {
      kinds: [...AWAY, "regrouped", "reranked", ...GONE, ...DAYS, "seatLost", ...OF_FLEET],
      notConcerned:
        "An official paper says which meetings are held when and where, and calls people by their categories.",
    },
  ],
} satisfies Noun
