import { AWAY, DAYS, DETAILS, OF_FLEET, PLACED } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { screenTables } from "./tables"

export const screens = {
  name: "screens",
  tables: screenTables,
  changes: [
    {
      kinds: [...AWAY, "added", "removed", ...DETAILS, "died", "seatLost"],
      followedBy: "lib/integration/screens/queries/cards.ts",
    },
    {
      kinds: [...PLACED, "cancelled", "roomLost"],
      tables: "Screen",
      followedBy: "lib/integration/screens/queries/published.ts",
    },
    { kinds: ["mandateLost"], namedBy: ["out_of_office_on_list"] },
    {
      kinds: ["agendaChanged", ...DAYS, ...OF_FLEET],
      notConcerned: "A screen shows no agendas, visits or cars, and goes by the times of meetings alone.",
    },
  ],
} satisfies Noun
