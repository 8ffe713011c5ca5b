import type { Noun } from "@/lib/nouns/schema"

export const cars = {
  name: "cars",
} satisfies Noun
