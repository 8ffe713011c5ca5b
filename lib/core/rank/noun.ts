import { AWAY, DAYS, GONE, LOSSES, OF_MEETING } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { rankTables } from "./tables"

export const rank = {
  name: "rank",
  tables: rankTables,
  changes: [
    { kinds: GONE, tables: "LeaderRank", followedBy: "lib/core/rank/rules/leader-order.ts" },
    { kinds: ["renamed"], followedBy: "lib/core/rank/rules/leader-order.ts" },
    {
      kinds: [...AWAY, "added", "removed", "regrouped", "reranked", ...OF_MEETING, ...DAYS, ...LOSSES],
      notConcerned: "The order of the office's leaders holds beyond any one event.",
    },
  ],
} satisfies Noun
