import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { millisecondsOf, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import type { IncidentFacts } from "./schema"
import type { incidentTables } from "./tables"

type Source = Rows<typeof incidentTables>
const reads = {
  ContingencyPlan: "all",
  Incident: "all",
  IncidentEntry: ["id", "incidentId", "kind", "at", "who", "text", "authorName", "correctsId"],
} as const satisfies Reads<Source>

/** The contingency plans, and the incidents, newest first. */
function facts(
  { ContingencyPlan, Incident, IncidentEntry }: RowsRead<Source, typeof reads>,
  _earlier: object,
  officePlans?: number,
): {
  contingencies: IncidentFacts
} {
  const entries = groupedBy(
    sortedBy(IncidentEntry, ({ at, id }) => [millisecondsOf(at), id]).map((entry) => ({
      ...entry,
      at: toMinutes(new Date(entry.at)),
    })),
    ({ incidentId }) => incidentId,
  )
  const incidents = sortedBy(Incident, ({ id }) => [id])
    .reverse()
    .map((incident) => ({ ...incident, entries: entries.get(incident.id) ?? [] }))
  return {
    contingencies: {
      plans: sortedBy(ContingencyPlan, ({ id }) => [id]),
      incidents,
      ...(officePlans ? { officePlans } : {}),
    },
  }
}

export const incidentFacts = { reads, of: facts }
