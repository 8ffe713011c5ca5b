import type { Noun } from "@/lib/nouns/schema"
import { minutesTables } from "./tables"

export const minutes = {
  name: "minutes",
  tables: minutesTables,
} satisfies Noun
