import type { Noun } from "@/lib/core/contracts/noun"
import { archiveTables } from "./tables"

export const archive = {
  name: "archive",
  tables: archiveTables,
} satisfies Noun
