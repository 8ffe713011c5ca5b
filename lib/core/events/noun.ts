import type { Noun } from "@/lib/core/contracts/noun"
import { eventTables } from "./tables"

export const events = {
  name: "events",
  tables: eventTables,
} satisfies Noun
