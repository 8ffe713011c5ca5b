import { CHANGE_KINDS } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { meetingStateFacts } from "./facts"
import { meetingStateTables } from "./tables"

export const meetingState = {
  name: "meeting-state",
  tables: meetingStateTables,
  facts: meetingStateFacts,
  changes: [
    {
      kinds: CHANGE_KINDS,
      tables: "MeetingState",
      notConcerned: "It records when a meeting really opened and closed, which no change of the plan alters.",
    },
  ],
} satisfies Noun
