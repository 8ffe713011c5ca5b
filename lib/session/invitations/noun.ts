import { AWAY, DAYS, OF_FLEET, OF_MEETING, OF_PERSON, PLACED } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { invitationTables } from "./tables"

export const invitations = {
  name: "invitations",
  tables: invitationTables,
  changes: [
    {
      kinds: [...AWAY, "added", "regrouped", ...PLACED, "cancelled", "roomLost"],
      tables: "Invitation",
      followedBy: "lib/session/invitations/store/send.ts",
    },
    {
      kinds: [...OF_PERSON, ...OF_MEETING],
      tables: "UnusedReply",
      notConcerned: "An answer that was not recorded is shown until an organiser has seen it.",
    },
    { kinds: ["removed"], followedBy: "lib/core/undo-steps/store/remove-rows.ts" },
    { kinds: ["died"], followedBy: "lib/core/notices/store/drain.ts" },
    { kinds: ["mandateLost"], namedBy: ["out_of_office_on_list"] },
    {
      kinds: ["renamed", "reranked", "agendaChanged", ...DAYS, "seatLost", ...OF_FLEET],
      notConcerned: "An invitation repeats a line of the published schedule, and changes only with that.",
    },
  ],
} satisfies Noun
