import { AWAY, DAYS, DETAILS, GONE, LOSSES, OF_MEETING } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { followUpTables } from "./tables"

export const followUp = {
  name: "follow-up",
  tables: followUpTables,
  changes: [
    { kinds: ["died"], tables: "FollowUpItem", followedBy: "lib/follow-up/follow-up/rules/lamp.ts" },
    { kinds: GONE, tables: "FollowUpItem FollowUpHelper", followedBy: "lib/follow-up/follow-up/queries/gone.ts" },
    {
      kinds: [...AWAY, "added", "removed", ...DETAILS, ...OF_MEETING, ...DAYS, ...LOSSES],
      tables: "FollowUpStep",
      notConcerned: "An item and its steps belong to no event, and its deadline runs whoever comes to a meeting.",
    },
  ],
} satisfies Noun
