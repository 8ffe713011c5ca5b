import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"

export const personalCopy: PersonalCopy = {
  // This is the draft. What is published is in the person's schedule.
  MeetingScope: null,
}
