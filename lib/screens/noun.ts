import type { Noun } from "@/lib/nouns/schema"

export const screens = {
  name: "screens",
} satisfies Noun
