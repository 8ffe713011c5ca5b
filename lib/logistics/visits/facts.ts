import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import type { Participant } from "@/lib/core/people/schema"
import { inOrderOfRank } from "@/lib/core/rank/rules/order"
import { toMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { millisecondsOf, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import type { costTables } from "@/lib/logistics/costs/tables"
import { allLodged } from "@/lib/logistics/lodging/rules/nights"
import type { Beds } from "@/lib/logistics/lodging/schema"
import type { mealTables } from "@/lib/logistics/meals/tables"
import { visitState } from "./rules/approval"
import { owedFenOf, visitLines } from "./rules/costs"
import { SHIPPED_STANDARD } from "./rules/meals"
import { SIDES, type VisitPart, type VisitPerson, type VisitStop, type VisitSurroundings } from "./schema"
import type { visitTables } from "./tables"

type Source = Rows<typeof visitTables & typeof costTables & typeof mealTables>
const reads = {
  Visit: "all",
  VisitLetter: ["kind", "number", "datedOn", "guests", "fileName"],
  VisitApproval: "all",
  VisitStop: ["id", "title", "place", "note", "startsAt", "endsAt", "sittingId", "working"],
  VisitAttendee: "all",
  Sitting: ["id", "priceFen", "extra", "served"],
  CostItem: "all",
  CostStatement: ["stage"],
  CostLine: ["part", "fen"],
} as const satisfies Reads<Source>
export type VisitRows = RowsRead<Source, typeof reads>
export type VisitContext = { readonly participants: readonly Participant[]; readonly lodging: Beds }

const ALONE: VisitSurroundings = { standard: SHIPPED_STANDARD, busy: [], gone: [], trips: [], rides: [] }

const personOf = (person: Participant): VisitPerson => pick(person, ["id", "personId", "name", "sex", "unit", "post"])

function stopsOf(rows: VisitRows, people: readonly VisitPerson[]): VisitStop[] {
  return sortedBy(rows.VisitStop, ({ startsAt, id }) => [millisecondsOf(startsAt), id]).map((stop) => {
    const ids = new Set(rows.VisitAttendee.filter(({ stopId }) => stopId === stop.id).map((row) => row.participationId))
    const sitting = rows.Sitting.find(({ id }) => id === stop.sittingId)
    return {
      ...pick(stop, ["id", "title", "place", "note"]),
      from: toMinutes(new Date(stop.startsAt)),
      to: toMinutes(new Date(stop.endsAt)),
      attendees: people.filter(({ id }) => ids.has(id)),
      meal: sitting ? { ...pick(sitting, ["priceFen", "extra", "served"]), working: stop.working } : null,
      revision: stop.revision ?? 0,
    }
  })
}

function facts(
  rows: VisitRows,
  { participants, lodging }: VisitContext,
  around: VisitSurroundings | null = null,
): VisitPart {
  const [row] = rows.Visit
  if (!row) return { visit: null }
  const [letter] = rows.VisitLetter
  const [approval] = rows.VisitApproval
  const visiting = row.kind === "reception" ? SIDES.guest : SIDES.deputy
  const settled = rows.CostStatement.some(({ stage }) => stage === "settlement")
  const visitors = participants.filter(({ category }) => category === visiting).map(personOf)
  const entered = participants.filter(({ category }) => category !== visiting).map(personOf)
  const hosts = inOrderOfRank(entered, around?.leaderIds ?? [], ({ personId }) => ({ personId }))
  const visit = {
    ...(around ?? ALONE),
    ...pick(row, ["kind", "unit", "purpose", "contact", "handlerName"]),
    revision: row.revision ?? 0,
    state: visitState({ cancelled: row.cancelledAt !== null, settled, approval: approval?.state }),
    letter: letter ? pick(letter, reads.VisitLetter) : null,
    approval: approval ?? null,
    visitors,
    hosts,
    stops: stopsOf(rows, [...visitors, ...hosts]),
    stays: allLodged(lodging),
  }
  const items = sortedBy(rows.CostItem, ({ id }) => [id])
  const lines = visitLines(visit, lodging, items)
  return { visit: { ...visit, lines, owedFen: owedFenOf(settled ? rows.CostLine : lines) } }
}

export const visitFacts = { reads, of: facts }
