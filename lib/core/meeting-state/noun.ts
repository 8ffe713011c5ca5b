import type { Noun } from "@/lib/core/contracts/noun"
import { meetingStateFacts } from "./facts"
import { meetingStateTables } from "./tables"

export const meetingState = {
  name: "meeting-state",
  tables: meetingStateTables,
  facts: meetingStateFacts,
} satisfies Noun
