import type { Noun } from "@/lib/nouns/schema"

export const buses = {
  name: "buses",
} satisfies Noun
