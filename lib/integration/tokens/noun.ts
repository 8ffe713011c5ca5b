import { CHANGE_KINDS } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { tokenTables } from "./tables"

export const tokens = {
  name: "tokens",
  tables: tokenTables,
  changes: [
    {
      kinds: CHANGE_KINDS,
      tables: "ExternalId",
      notConcerned: "Another program's id stands for the same record, whatever happens to it.",
    },
  ],
} satisfies Noun
