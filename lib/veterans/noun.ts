import { AWAY, DAYS, DETAILS, OF_FLEET, OF_HALL, OF_MEETING } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { deathChecks } from "./checks"
import { deathFacts } from "./facts"
import { veteranTables } from "./tables"

export const veterans = {
  name: "veterans",
  tables: veteranTables,
  checks: [deathChecks],
  facts: deathFacts,
  changes: [
    { kinds: ["died"], tables: "Veteran RoundStop VeteranWish", followedBy: "lib/veterans/store/deaths.ts" },
    { kinds: ["died"], namedBy: ["dead_on_list"] },
    { kinds: OF_FLEET, followedBy: "lib/cars/cars/rules/moves.ts" },
    {
      kinds: [...AWAY, "added", "removed", ...DETAILS, "mandateLost", ...OF_MEETING, ...DAYS, ...OF_HALL],
      tables: "HealthRemark RoundTeam",
      notConcerned: "The roll and its rounds belong to no event, and nobody is on them by a mandate.",
    },
  ],
} satisfies Noun
