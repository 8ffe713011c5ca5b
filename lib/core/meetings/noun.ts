import type { Noun } from "@/lib/core/contracts/noun"
import { withChoice } from "@/lib/core/findings/rules/with-choice"
import { meetingChecks } from "./checks"
import { meetingFacts } from "./facts"
import { meetingTables } from "./tables"

export const meetings = {
  name: "meetings",
  tables: meetingTables,
  checks: [meetingChecks],
  facts: meetingFacts,
  checkOrder: 20,
  mendPages: {
    meetings: { path: ({ meetingId }) => withChoice("schedule", "meeting", meetingId) },
    settings: { path: ({ code }) => (code === "without_contact" ? "settings?topic=customs" : "settings") },
  },
} satisfies Noun
