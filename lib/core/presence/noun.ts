import type { Noun } from "@/lib/core/contracts/noun"
import { presenceChecks } from "./checks"
import { presenceFacts } from "./facts"
import { presenceTables } from "./tables"

export const presence = {
  name: "presence",
  tables: presenceTables,
  checks: [presenceChecks],
  facts: presenceFacts,
  checkOrder: 40,
} satisfies Noun
