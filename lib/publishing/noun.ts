import type { Noun } from "@/lib/nouns/schema"

export const publishing = {
  name: "publishing",
} satisfies Noun
