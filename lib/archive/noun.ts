import type { Noun } from "@/lib/nouns/schema"

export const archive = {
  name: "archive",
} satisfies Noun
