import type { Noun } from "@/lib/core/contracts/noun"
import { seatingChecks, stageChecks } from "./checks"
import { seatingFacts } from "./facts"
import { seatingTables } from "./tables"

export const seating = {
  name: "seating",
  tables: seatingTables,
  checks: [seatingChecks, stageChecks],
  facts: seatingFacts,
  checkOrder: 70,
  mendPages: {
    seating: { path: ({ meetingId }) => `seating/${meetingId}`, area: "seats" },
    releases: { path: ({ meetingId }) => `seating/${meetingId}/releases`, area: "seats" },
    rostrum: { path: ({ meetingId }) => `readiness?row=${meetingId}&area=seats` },
  },
} satisfies Noun
