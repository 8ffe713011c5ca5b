import type { Noun } from "@/lib/nouns/schema"

export const visits = {
  name: "visits",
} satisfies Noun
