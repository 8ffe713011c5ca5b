import type { Noun } from "@/lib/nouns/schema"
import { voteTables } from "./tables"

export const votes = {
  name: "votes",
  tables: voteTables,
} satisfies Noun
