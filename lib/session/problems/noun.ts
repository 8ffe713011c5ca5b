import { DAYS, LOSSES, OF_MEETING, OF_PERSON } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { problemTables } from "./tables"

export const problems = {
  name: "problems",
  tables: problemTables,
  changes: [
    { kinds: [...OF_PERSON, ...OF_MEETING], tables: "Problem", followedBy: "lib/session/problems/queries/problems.ts" },
    { kinds: [...DAYS, ...LOSSES], notConcerned: "A problem has no time, room or car of its own." },
  ],
} satisfies Noun
