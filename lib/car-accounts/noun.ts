import type { Noun } from "@/lib/nouns/schema"
import { carAccountsTables } from "./tables"

export const carAccounts = {
  name: "car-accounts",
  tables: carAccountsTables,
} satisfies Noun
