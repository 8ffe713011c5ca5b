import type { Noun } from "@/lib/nouns/schema"

export const followUp = {
  name: "follow-up",
} satisfies Noun
