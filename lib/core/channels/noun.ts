import { AWAY, DAYS, DETAILS, LOSSES, OF_MEETING } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { channelTables } from "./tables"

export const channels = {
  name: "channels",
  tables: channelTables,
  changes: [
    { kinds: ["removed"], tables: "ChannelChoice", followedBy: "lib/core/undo-steps/store/remove-rows.ts" },
    { kinds: ["died"], followedBy: "lib/core/channels/queries.ts" },
    {
      kinds: [...AWAY, "added", ...DETAILS, "mandateLost", ...OF_MEETING, ...DAYS, ...LOSSES],
      notConcerned: "How somebody is reached does not depend on whether, when or where they come.",
    },
  ],
} satisfies Noun
