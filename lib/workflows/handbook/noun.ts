import type { Noun } from "@/lib/core/contracts/noun"
import { handbookTables } from "./tables"

export const handbook = {
  name: "handbook",
  tables: handbookTables,
} satisfies Noun
