import type { Noun } from "@/lib/nouns/schema"

export const replies = {
  name: "replies",
} satisfies Noun
