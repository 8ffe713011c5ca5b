import type { Noun } from "@/lib/nouns/schema"

export const deputyRecord = {
  name: "deputy-record",
} satisfies Noun
