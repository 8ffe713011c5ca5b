import type { Noun } from "@/lib/core/contracts/noun"
import { withChoice } from "@/lib/core/findings/rules/with-choice"
import { paperChecks, printChecks } from "./checks"
import { documentFacts } from "./facts"
import { documentTables } from "./tables"

export const documents = {
  name: "documents",
  tables: documentTables,
  checks: [printChecks, paperChecks],
  facts: documentFacts,
  checkOrder: 90,
  mendPages: {
    print: { path: ({ meetingId }) => `print?meeting=${meetingId}`, area: "cards" },
    papers: { path: ({ meetingId }) => withChoice("print", "meeting", meetingId) },
  },
} satisfies Noun
