import { AWAY, DAYS, GONE, LOSSES, OF_MEETING } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { voteTables } from "./tables"

export const votes = {
  name: "votes",
  tables: voteTables,
  changes: [
    { kinds: [...AWAY, "regrouped", "renamed"], answeredBy: ["tellers"] },
    { kinds: ["added", "removed", ...GONE], followedBy: "lib/day/votes/rules/eligibility.ts" },
    {
      kinds: OF_MEETING,
      tables: "Election",
      notConcerned: "An election is held whenever and wherever its meeting is, and has no line in the agenda.",
    },
    { kinds: ["reranked", ...DAYS, ...LOSSES], notConcerned: "An election names no rank, day, room, seat or car." },
  ],
} satisfies Noun
