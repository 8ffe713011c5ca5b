import type { Noun } from "@/lib/core/contracts/noun"
import { meetingStateTables } from "./tables"

export const meetingState = {
  name: "meeting-state",
  tables: meetingStateTables,
} satisfies Noun
