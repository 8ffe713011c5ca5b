import type { Noun } from "@/lib/nouns/schema"

export const minutes = {
  name: "minutes",
} satisfies Noun
