import { CHANGE_KINDS } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { readinessTables } from "./tables"

export const readiness = {
  name: "readiness",
  tables: readinessTables,
  changes: [{ kinds: CHANGE_KINDS, tables: "GateClosing", followedBy: "lib/workflows/readiness/rules/gates.ts" }],
} satisfies Noun
