import type { Noun } from "@/lib/nouns/schema"

export const materials = {
  name: "materials",
} satisfies Noun
