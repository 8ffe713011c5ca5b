import { detailChecks } from "@/lib/core/findings/rules/details"
import type { DeathFacts } from "./facts"

export const deathChecks = detailChecks<DeathFacts>("veterans", ["dead"], {
  dead_on_list: {
    mendedAt: "list",
    severity: "blocksGate",
    find: ({ dead }) => dead.map(({ id, name }) => ({ subject: name, values: { name }, also: id })),
  },
})
