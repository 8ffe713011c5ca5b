import { CHANGE_KINDS } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { carAccountsTables } from "./tables"

export const carAccounts = {
  name: "car-accounts",
  tables: carAccountsTables,
  changes: [
    {
      kinds: CHANGE_KINDS,
      tables: "CarEntry CarExpense",
      notConcerned: "They record what was driven and spent, which no later change of a plan takes back.",
    },
  ],
} satisfies Noun
