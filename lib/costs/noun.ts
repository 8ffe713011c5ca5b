import type { Noun } from "@/lib/nouns/schema"

export const costs = {
  name: "costs",
} satisfies Noun
