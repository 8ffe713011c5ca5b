import type { Noun } from "@/lib/core/contracts/noun"
import { officeTables } from "./tables"

export const office = {
  name: "office",
  tables: officeTables,
} satisfies Noun
