import type { Noun } from "@/lib/nouns/schema"

export const neighbours = {
  name: "neighbours",
} satisfies Noun
