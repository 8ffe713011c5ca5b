import { AWAY, DAYS, DETAILS, GONE, LOSSES, OF_MEETING } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { pollTables } from "./tables"

export const polls = {
  name: "polls",
  tables: pollTables,
  changes: [
    { kinds: [...AWAY, "added", "removed", ...GONE], followedBy: "lib/day/attendance/rules/roll.ts" },
    {
      kinds: [...DETAILS, ...OF_MEETING, ...DAYS, ...LOSSES],
      tables: "Poll",
      notConcerned: "A poll names no person, and is held whenever and wherever its meeting is.",
    },
  ],
} satisfies Noun
