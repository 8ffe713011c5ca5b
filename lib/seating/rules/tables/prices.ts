import { isDeputyHead, isHead } from "@/lib/core/people/rules/heads"
import type { Participant } from "@/lib/core/people/schema"
import type { Seat } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import type { SeatHallInput } from "../../schema"
import { type Constraint, isBetweenPeople } from "../../schema/constraint"
import { type Block, COSTS, type PackedTable, type Packing } from "../../schema/packing"
import type { TableSettings } from "../../schema/table"
import type { HallIndex } from "../constraints/hall-index"
import type { SeatRule } from "../constraints/seat-rules"
import { partiesOf } from "../parties"
import { seatsByGivenRank } from "../top-table"
import { unitKey } from "./claims"
import { type FreeRun, placeOfSeat } from "./free-runs"
import type { WantedTables } from "./wanted"

/** All that decides who sits where. `people`: everybody below the stage, by rank. `constraints`: the active ones. */
export type Dinner = {
  readonly input: SeatHallInput
  readonly index: HallIndex
  readonly settings: TableSettings
  readonly people: ReadonlyMap<string, Participant>
  readonly constraints: readonly Constraint[]
  readonly rulesOf: ReadonlyMap<string, readonly SeatRule[]>
  readonly wanted: WantedTables
}

export const weightOf = ({ weight }: Constraint): number => (weight === "hard" ? COSTS.hardRule : weight)

/** More than the pairs of a group gain, so that a table's name and a party weigh most among the wishes. */
const BELONG_TOGETHER = 200
/** Tables are used in their order. */
const LATER_TABLE = 0.01

export const canHost = ({ tableHosts }: TableSettings, person: Participant): boolean =>
  tableHosts.length > 0 ? tableHosts.includes(person.id) : isHead(person) || isDeputyHead(person)

/** Nobody else sits at a halal table. People at the main table stay there whatever their diet, and are served one by one. */
function dietCost({ input: { diets }, settings, wanted }: Dinner, id: string, tableId: string): number {
  if (settings.diets.length === 0) return 0
  const served = settings.diets.filter((table) => table.tableId === tableId).map(({ diet }) => diet)
  if (!diets) return served.length > 0 ? Number.POSITIVE_INFINITY : 0
  const own = wanted.top?.people.has(id) ? undefined : diets.get(id)
  if (served.includes("halal") && own !== "halal") return COSTS.hardRule
  return own && !served.includes(own) && settings.diets.some(({ diet }) => diet === own) ? COSTS.hardRule : 0
}

/** The cost of one person at a table; infinite at one that is reserved for others. */
export function tableCost(dinner: Dinner, id: string, tableId: string): number {
  const { tablesOf, reserved, named, spare, top } = dinner.wanted
  if (reserved.get(tableId)?.has(id) === false) return Number.POSITIVE_INFINITY
  const own = tablesOf.get(id)
  const isAtOwn = own?.includes(tableId) ?? false
  const listed = own && !isAtOwn ? COSTS.hardRule : 0
  const guest = !isAtOwn && named.has(tableId) ? COSTS.guestAtNamedTable : 0
  const misplaced = top && top.people.has(id) !== (top.tableId === tableId) ? COSTS.topTable : 0
  return listed + guest + misplaced + (spare.has(tableId) ? COSTS.spareTable : 0) + dietCost(dinner, id, tableId)
}

/** The cost of one person on a seat by the requirements about seats. */
export const seatCost = ({ rulesOf }: Dinner, id: string, seat: number): number =>
  (rulesOf.get(id) ?? []).reduce((sum, rule) => sum + (rule.allowed[seat] === 1 ? 0 : weightOf(rule.constraint)), 0)

/** The costs of some people in each run. Everybody about whom nothing special is known shares one row. */
function runCosts(dinner: Dinner, runs: readonly FreeRun[]): (ids: readonly string[]) => Float64Array {
  const { input, index, settings, wanted, rulesOf } = dinner
  const current = new Map(settings.stay > 0 ? input.current?.map((own) => [own.participationId, own.seatId]) : [])
  const tableNow = (id: string): string | undefined => index.seats[index.at.get(current.get(id) ?? "") ?? -1]?.table
  const rows = new Map<string, Float64Array>()
  const cached = (key: string, make: () => Float64Array): Float64Array => {
    const row = rows.get(key) ?? make()
    rows.set(key, row)
    return row
  }
  const keyOf = (id: string): string =>
    rulesOf.has(id) || wanted.tablesOf.has(id)
      ? id
      : [wanted.top?.people.has(id), input.diets?.get(id), tableNow(id)].join()
  const rowOf = (id: string): Float64Array =>
    cached(keyOf(id), () =>
      Float64Array.from(runs, ({ seats, place }) => {
        const bestSeat = rulesOf.has(id) ? Math.min(...seats.map((seat) => seatCost(dinner, id, seat))) : 0
        const moved = (tableNow(id) ?? place) === place ? 0 : settings.stay
        // In a hall with both, rows are for those who find no chair at a table.
        const inRow = index.seats[seats[0] as number]?.table === undefined ? COSTS.topTable / 2 : 0
        return tableCost(dinner, id, place) + bestSeat + moved + inRow
      }),
    )
  return (ids) =>
    cached(`${ids.map(keyOf).join(" ")} `, () =>
      ids.map(rowOf).reduce((sum, row) => sum.map((cost, run) => cost + (row[run] as number))),
    )
}

type Members = { readonly weight: number; readonly ids: readonly string[] }

/** Who gains, or loses, by sharing a table. People whom another rule sends to a table do not count for their group. */
function circlesOf({ input, settings, people, constraints, wanted }: Dinner): Members[] {
  const idsOf = (own: readonly Participant[]): string[] => own.map(({ id }) => id)
  const hasHalalTable = settings.diets.some(({ diet }) => diet === "halal")
  const free = [...people.values()].filter(
    ({ id }) => !wanted.top?.people.has(id) && !(hasHalalTable && input.diets?.get(id) === "halal"),
  )
  const sign = { whole: -1, mixed: 1, free: 0 }[settings.delegations]
  const by = (keyOf: (person: Participant) => string, weight: number): Members[] =>
    [...groupedBy(free, keyOf)].filter(([key]) => key !== "").map(([, own]) => ({ weight, ids: idsOf(own) }))
  return [
    ...by(({ groupId }) => groupId ?? "", sign * settings.delegationWeight),
    ...(seatsByGivenRank(input.customs) ? by(({ unit }) => unitKey(unit), sign * COSTS.colleagues) : []),
    ...[...wanted.homeless, ...partiesOf(people.values()).map(idsOf)].map((ids) => ({ weight: -BELONG_TOGETHER, ids })),
    ...constraints
      .filter(isBetweenPeople)
      .map((rule) => ({ weight: (rule.kind === "apart" ? 1 : -1) * weightOf(rule), ids: rule.people })),
  ].filter(({ weight, ids }) => weight !== 0 && ids.length > 1)
}

/** The rules about filling apply neither to the main table nor to tables for a diet. */
function packedTable(dinner: Dinner, place: string, number: number, staying: readonly Participant[]): PackedTable {
  const { input, index, settings, wanted } = dinner
  const isOrdinary =
    place !== wanted.top?.tableId &&
    !settings.diets.some(({ tableId }) => tableId === place) &&
    index.geometry.tables.some(({ id }) => id === place)
  const noHost = { must: COSTS.hardRule, wish: COSTS.noHost, no: 0 }[settings.hostEach]
  return {
    people: staying.length,
    hosts: staying.filter((person) => canHost(settings, person)).length,
    openingCost: (seatsByGivenRank(input.customs) ? COSTS.openTable : 0) + number * LATER_TABLE,
    noHostCost: isOrdinary ? noHost : 0,
    least: isOrdinary ? settings.least : 0,
  }
}

/** The problem of putting these groups of people into the free runs. `seatOf`: the seats of those who stay. */
export function packingOf(
  dinner: Dinner,
  runs: readonly FreeRun[],
  groups: readonly (readonly string[])[],
  seatOf: ReadonlyMap<string, number>,
): Packing {
  const { index, people, settings } = dinner
  const places = new Map([...new Set(runs.map(({ place }) => place))].map((place, number) => [place, number]))
  const tableOf = (id: string): number | undefined =>
    seatOf.has(id) ? places.get(placeOfSeat(index.seats[seatOf.get(id) as number] as Seat)) : undefined
  const stayingAt = groupedBy(people.values(), ({ id }) => tableOf(id))
  const groupOf = new Map(groups.flatMap((ids, number) => ids.map((id) => [id, number] as const)))
  // A circle matters only if somebody in it is to be seated, and it reaches beyond their group.
  const circles = circlesOf(dinner).filter(({ ids }) => new Set(ids.map((id) => groupOf.get(id))).size > 1)
  const memberships = groupedBy(
    circles.flatMap(({ ids }, circle) => ids.map((id) => ({ circle, group: groupOf.get(id) }))),
    ({ group }) => group,
  )
  const accessibleIn = ({ seats }: FreeRun): number => seats.filter((seat) => index.seats[seat]?.accessible).length
  const costsOf = runCosts(dinner, runs)
  return {
    gaps: runs.map((run) => ({
      table: places.get(run.place) as number,
      seats: run.seats.length,
      accessible: accessibleIn(run),
    })),
    tables: Array.from(places, ([place, number]) => packedTable(dinner, place, number, stayingAt.get(number) ?? [])),
    circles: circles.map(({ weight, ids }) => ({ weight, seated: ids.map(tableOf).filter((at) => at !== undefined) })),
    blocks: groups.map((ids, number): Block => {
      const own = ids.map((id) => people.get(id) as Participant)
      return {
        size: ids.length,
        wheelchairs: own.filter(({ wheelchair }) => wheelchair).length,
        hosts: own.filter((person) => canHost(settings, person)).length,
        costs: costsOf(ids),
        circles: Array.from(
          groupedBy(memberships.get(number) ?? [], ({ circle }) => circle),
          ([circle, all]) => ({ circle, count: all.length }),
        ),
      }
    }),
  }
}
