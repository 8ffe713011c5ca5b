import { withChoice } from "@/lib/findings/rules/with-choice"
import type { Noun } from "@/lib/nouns/schema"
import { busChecks } from "./checks"
import { busFacts } from "./facts"
import { busTables } from "./tables"

export const buses = {
  name: "buses",
  tables: busTables,
  personalCopy: () => import("./queries/personal-copy"),
  facts: { ...busFacts, installation: () => import("./queries/holds") },
  checks: [busChecks],
  mendPages: {
    buses: { area: "logistics", path: ({ meetingId }) => withChoice("buses", "meeting", meetingId) },
    arrivals: { area: "logistics", path: () => "buses/arrivals" },
  },
  jobs: () => import("./store/jobs"),
  waiting: () => import("./queries/waiting"),
  meetingLines: () => import("./queries/meeting-lines"),
  personLines: () => import("./queries/person-lines"),
  onChange: () => import("./store/on-change"),
  coverage: () => import("./store/coverage"),
  handbook: () => import("./queries/handbook"),
  archive: () => import("./store/archive"),
} satisfies Noun
