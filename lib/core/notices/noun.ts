import { DAYS, DETAILS, OF_FLEET, PLACED } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { noticeChecks } from "./checks"
import { noticeFacts } from "./facts"
import { noticeTables } from "./tables"

export const notices = {
  name: "notices",
  tables: noticeTables,
  checks: [noticeChecks],
  facts: noticeFacts,
  checkOrder: 50,
  changes: [
    { kinds: ["replaced", "added"], namedBy: ["never_notified"] },
    { kinds: [...PLACED, "cancelled", "roomLost"], tables: "Notice", namedBy: ["change_unseen", "receipt_outdated"] },
    { kinds: ["moved"], namedBy: ["notice_late"] },
    { kinds: ["died"], followedBy: "lib/core/notices/store/drain.ts" },
    { kinds: ["died", "removed"], tables: "HandMessage HeardFact", followedBy: "lib/core/notices/queries/by-hand.ts" },
    {
      kinds: ["absent", ...DETAILS, "mandateLost", "agendaChanged", ...DAYS, "seatLost", ...OF_FLEET],
      notConcerned: "What was sent stays as it was, and a change is told in a notice of its own.",
    },
  ],
} satisfies Noun
