import type { Noun } from "@/lib/nouns/schema"

export const veterans = {
  name: "veterans",
} satisfies Noun
