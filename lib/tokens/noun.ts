import type { Noun } from "@/lib/nouns/schema"

export const tokens = {
  name: "tokens",
} satisfies Noun
