import { DAYS, LOSSES, OF_MEETING, OF_PERSON } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { accountTables } from "./tables"

export const accounts = {
  name: "accounts",
  tables: accountTables,
  changes: [
    { kinds: ["removed"], tables: "PersonalLink", followedBy: "lib/core/undo-steps/store/remove-rows.ts" },
    {
      kinds: OF_PERSON,
      tables: "User",
      notConcerned:
        "An account is disabled only by an administrator, and a link stays valid while its person is on the list.",
    },
    {
      kinds: [...OF_MEETING, ...DAYS, ...LOSSES],
      notConcerned: "Accounts and links name no meeting, day, room or car.",
    },
  ],
} satisfies Noun
