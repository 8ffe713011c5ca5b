import type { Noun } from "@/lib/core/contracts/noun"
import { yearTables } from "./tables"

export const year = {
  name: "year",
  tables: yearTables,
} satisfies Noun
