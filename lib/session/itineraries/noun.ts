import { AWAY, GONE, OF_FLEET, OF_HALL } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { itineraryTables } from "./tables"

export const itineraries = {
  name: "itineraries",
  tables: itineraryTables,
  changes: [
    { kinds: [...AWAY, "added", "moved", "relocated"], tables: "RevisedEntry", answeredBy: ["calendars"] },
    { kinds: ["regrouped"], answeredBy: ["delegation"] },
    { kinds: ["regrouped"], followedBy: "lib/workflows/publishing/store/regrouped.ts" },
    { kinds: ["removed"], tables: "NoticeRecipient", followedBy: "lib/core/undo-steps/store/remove-rows.ts" },
    { kinds: ["reranked", "lengthened", "cancelled", ...OF_HALL], followedBy: "lib/session/itineraries/rules/diff.ts" },
    { kinds: ["renamed", "agendaChanged", "eventDays"], followedBy: "lib/session/itineraries/rules/snapshot.ts" },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    {
      kinds: ["visitDays", ...OF_FLEET],
      notConcerned: "A visit is never published, and a published schedule has no cars.",
    },
  ],
} satisfies Noun
