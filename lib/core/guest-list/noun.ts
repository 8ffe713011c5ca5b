import { AWAY, DAYS, DETAILS, GONE, LOSSES, OF_MEETING } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { guestListTables } from "./tables"

export const guestList = {
  name: "guest-list",
  tables: guestListTables,
  changes: [
    { kinds: [...AWAY, "removed"], tables: "QuestionAnswer", followedBy: "lib/core/guest-list/store/places.ts" },
    {
      kinds: [...AWAY, "removed", ...GONE],
      tables: "DeskCheckIn",
      notConcerned: "It records who came, which no later change alters.",
    },
    {
      kinds: [...AWAY, "removed", ...GONE],
      tables: "AnswerOrigin",
      notConcerned: "It records who gave an answer, which no later change alters.",
    },
    {
      kinds: ["added", ...DETAILS, ...GONE, ...OF_MEETING, ...DAYS, ...LOSSES],
      tables: "Question",
      notConcerned: "An answer names an option, and stands whenever and wherever its session is held.",
    },
  ],
} satisfies Noun
