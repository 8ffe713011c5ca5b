import type { Noun } from "@/lib/core/contracts/noun"
import { directoryTables } from "./tables"

export const directory = {
  name: "directory",
  tables: directoryTables,
} satisfies Noun
