import type { Noun } from "@/lib/nouns/schema"

export const lessons = {
  name: "lessons",
} satisfies Noun
