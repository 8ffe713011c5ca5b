import type { Noun } from "@/lib/nouns/schema"

export const polls = {
  name: "polls",
} satisfies Noun
