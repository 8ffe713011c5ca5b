import type { Noun } from "@/lib/core/contracts/noun"
import { importTables } from "./tables"

export const imports = {
  name: "imports",
  tables: importTables,
} satisfies Noun
