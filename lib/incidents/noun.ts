import type { Noun } from "@/lib/nouns/schema"
import { incidentChecks } from "./checks"
import { incidentFacts } from "./facts"
import { incidentTables } from "./tables"

export const incidents = {
  name: "incidents",
  tables: incidentTables,
  personalCopy: () => import("./queries/personal-copy"),
  checks: [incidentChecks],
  facts: { ...incidentFacts, installation: () => import("./queries/office-plans") },
  checkOrder: 130,
  mendPages: { incidents: { area: "security" } },
  meetingState: () => import("./store/meeting-state"),
  onChange: () => import("./store/on-change"),
  archive: () => import("./store/archive"),
} satisfies Noun
