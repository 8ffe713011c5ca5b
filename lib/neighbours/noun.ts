import type { Noun } from "@/lib/nouns/schema"
import { neighbourTables } from "./tables"

export const neighbours = {
  name: "neighbours",
  tables: neighbourTables,
} satisfies Noun
