import { AWAY, GONE, LOSSES, PLACED } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { minutesTables } from "./tables"

export const minutes = {
  name: "minutes",
  tables: minutesTables,
  changes: [
    { kinds: [...AWAY, "regrouped"], tables: "BulletinRecorder", answeredBy: ["recorders"] },
    { kinds: ["removed"], tables: "Speech", followedBy: "lib/core/undo-steps/store/remove-rows.ts" },
    { kinds: ["died"], tables: "MinutesDecision", followedBy: "lib/follow-up/minutes/queries/minutes.ts" },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    { kinds: [...PLACED, "eventDays"], followedBy: "lib/follow-up/minutes/queries/meeting.ts" },
    { kinds: ["cancelled"], tables: "Minutes", followedBy: "lib/follow-up/minutes/store/start.ts" },
    {
      kinds: ["added", "renamed", "reranked", "agendaChanged", "visitDays", ...LOSSES],
      notConcerned: "Minutes and bulletins record what was said, and once begun they keep their own outline.",
    },
  ],
} satisfies Noun
