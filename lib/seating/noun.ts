import type { Noun } from "@/lib/nouns/schema"
import { seatingChecks, stageChecks } from "./checks"
import { seatingFacts } from "./facts"
import { seatingTables } from "./tables"

export const seating = {
  name: "seating",
  coverage: () => import("./store/coverage"),
  meetingLines: () => import("./queries/meeting-lines"),
  tables: seatingTables,
  personalCopy: () => import("./queries/personal-copy"),
  checks: [seatingChecks, stageChecks],
  facts: seatingFacts,
  checkOrder: 70,
  mendPages: {
    seating: { path: ({ meetingId }) => `seating/${meetingId}`, area: "seats" },
    releases: { path: ({ meetingId }) => `seating/${meetingId}/releases`, area: "seats" },
    rostrum: { path: ({ meetingId }) => `readiness?row=${meetingId}&area=seats` },
  },
  waiting: () => import("./queries/waiting"),
  search: () => import("./queries/search"),
  undo: { area: "seating", load: () => import("./store/turn") },
  afterRestore: () => import("./store/after-restore"),
} satisfies Noun
