import type { Noun } from "@/lib/core/contracts/noun"
import { voteTables } from "./tables"

export const votes = {
  name: "votes",
  tables: voteTables,
} satisfies Noun
