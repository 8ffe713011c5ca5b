import type { Noun } from "@/lib/core/contracts/noun"
import { screenTables } from "./tables"

export const screens = {
  name: "screens",
  tables: screenTables,
} satisfies Noun
