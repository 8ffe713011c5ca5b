import type { Noun } from "@/lib/core/contracts/noun"
import { neighbourTables } from "./tables"

export const neighbours = {
  name: "neighbours",
  tables: neighbourTables,
} satisfies Noun
