import type { Noun } from "@/lib/nouns/schema"

export const suggestions = {
  name: "suggestions",
} satisfies Noun
