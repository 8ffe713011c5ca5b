import type { Noun } from "@/lib/core/contracts/noun"
import { venueFacts } from "./facts"
import { venueTables } from "./tables"

export const venues = {
  name: "venues",
  tables: venueTables,
  facts: venueFacts,
} satisfies Noun
