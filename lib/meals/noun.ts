import type { Noun } from "@/lib/nouns/schema"

export const meals = {
  name: "meals",
} satisfies Noun
