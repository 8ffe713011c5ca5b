import { AWAY, DAYS, DETAILS, GONE, LOSSES, OF_MEETING } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { replyTables } from "./tables"

export const replies = {
  name: "replies",
  tables: replyTables,
  changes: [
    { kinds: GONE, tables: "KeySuggestion", followedBy: "lib/deputies/replies/queries/gone.ts" },
    {
      kinds: [...AWAY, "added", "removed", ...DETAILS, ...OF_MEETING, ...DAYS, ...LOSSES],
      notConcerned: "A unit owes its reply long after the session, whatever happens at an event.",
    },
  ],
} satisfies Noun
