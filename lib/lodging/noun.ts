import type { Noun } from "@/lib/nouns/schema"

export const lodging = {
  name: "lodging",
} satisfies Noun
