import type { Noun } from "@/lib/core/contracts/noun"
import { carAccountsTables } from "./tables"

export const carAccounts = {
  name: "car-accounts",
  tables: carAccountsTables,
} satisfies Noun
