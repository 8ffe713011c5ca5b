import { AWAY, DAYS, DETAILS, GONE, LOSSES, OF_MEETING } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { lateChangeTables } from "./tables"

export const lateChange = {
  name: "late-change",
  tables: lateChangeTables,
  changes: [
    { kinds: [...AWAY, "removed", ...GONE], tables: "Cover", followedBy: "lib/workflows/late-change/store/covers.ts" },
    {
      kinds: ["added", ...DETAILS, ...OF_MEETING, ...DAYS, ...LOSSES],
      tables: "Cover",
      notConcerned: "A cover has the ids of its people and its meeting, and ends only when its holder is back.",
    },
  ],
} satisfies Noun
