import type { Noun } from "@/lib/core/contracts/noun"
import { rankTables } from "./tables"

export const rank = {
  name: "rank",
  tables: rankTables,
} satisfies Noun
