import type { Noun } from "@/lib/core/contracts/noun"
import { followUpTables } from "./tables"

export const followUp = {
  name: "follow-up",
  tables: followUpTables,
} satisfies Noun
