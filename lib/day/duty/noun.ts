import type { Noun } from "@/lib/core/contracts/noun"
import { dutyChecks } from "./checks"
import { dutyFacts } from "./facts"
import { dutyFaults } from "./rules/file-faults"
import { dutyTables } from "./tables"

export const duty = {
  name: "duty",
  tables: dutyTables,
  faultsInFile: dutyFaults,
  checks: [dutyChecks],
  facts: dutyFacts,
  checkOrder: 120,
  mendPages: { duty: { area: "security" } },
} satisfies Noun
