import type { Noun } from "@/lib/core/contracts/noun"

export const smallMeetings = {
  name: "small-meetings",
} satisfies Noun
