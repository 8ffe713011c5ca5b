import type { Noun } from "@/lib/nouns/schema"

export const dispatch = {
  name: "dispatch",
} satisfies Noun
