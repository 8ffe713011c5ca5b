import type { Noun } from "@/lib/nouns/schema"

export const smallMeetings = {
  name: "small-meetings",
} satisfies Noun
