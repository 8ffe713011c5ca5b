import type { Noun } from "@/lib/core/contracts/noun"
import { withChoice } from "@/lib/core/findings/rules/with-choice"
import { busChecks } from "./checks"
import { busFacts } from "./facts"
import { busTables } from "./tables"

export const buses = {
  name: "buses",
  tables: busTables,
  facts: busFacts,
  checks: [busChecks],
  mendPages: {
    buses: { area: "logistics", path: ({ meetingId }) => withChoice("buses", "meeting", meetingId) },
    arrivals: { area: "logistics", path: () => "buses/arrivals" },
  },
} satisfies Noun
