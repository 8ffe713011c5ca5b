import type { Noun } from "@/lib/core/contracts/noun"
import { minutesTables } from "./tables"

export const minutes = {
  name: "minutes",
  tables: minutesTables,
} satisfies Noun
