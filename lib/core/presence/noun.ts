import { AWAY, DAYS, DETAILS, GONE, LOSSES } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { presenceChecks } from "./checks"
import { presenceFacts } from "./facts"
import { presenceTables } from "./tables"

export const presence = {
  name: "presence",
  tables: presenceTables,
  checks: [presenceChecks],
  facts: presenceFacts,
  checkOrder: 40,
  changes: [
    { kinds: AWAY, tables: "Presence", answeredBy: ["confirmation"] },
    { kinds: ["removed"], followedBy: "lib/core/undo-steps/store/remove-rows.ts" },
    { kinds: ["moved"], followedBy: "lib/core/presence/rules/at-meeting.ts" },
    {
      kinds: [
        "added",
        ...DETAILS,
        ...GONE,
        "lengthened",
        "relocated",
        "cancelled",
        "agendaChanged",
        ...DAYS,
        ...LOSSES,
      ],
      tables: "Presence",
      notConcerned: "An answer is the person's own word, and stands until a newer one ends it.",
    },
  ],
} satisfies Noun
