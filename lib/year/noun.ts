import type { Noun } from "@/lib/nouns/schema"

export const year = {
  name: "year",
} satisfies Noun
