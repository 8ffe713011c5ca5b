import type { Noun } from "@/lib/core/contracts/noun"
import { pollTables } from "./tables"

export const polls = {
  name: "polls",
  tables: pollTables,
} satisfies Noun
