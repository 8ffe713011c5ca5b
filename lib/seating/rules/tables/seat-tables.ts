import type { Participant } from "@/lib/core/people/schema"
import type { Seat } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import type { SeatGiven, SeatHallInput, SeatReason, SeatTaken } from "../../schema"
import { COSTS } from "../../schema/packing"
import { tableSettings } from "../../schema/table"
import { notSideBySide } from "../constraints/breaches"
import { hallIndex } from "../constraints/hall-index"
import { seatRulesOf } from "../constraints/seat-rules"
import { companyOf } from "../constraints/who-where"
import { longestRun, partiesOf, partyIdsByMember } from "../parties"
import { byRank } from "../stage-people"
import { unitKey } from "./claims"
import { type FreeRun, freeRuns, placeOfSeat, seatBesideOwn } from "./free-runs"
import { joinLines, type Line } from "./line-up"
import { orderSeats } from "./order-seats"
import { pack } from "./pack"
import { UNSEATED } from "./packing-state"
import { placesAround } from "./places-around"
import { canHost, type Dinner, packingOf, seatCost, tableCost, weightOf } from "./prices"
import { tableRings } from "./ring"
import { wantedTables } from "./wanted"

/** Participation id → the number of a seat in the hall. */
type SeatOf = ReadonlyMap<string, number>

/** Lines that go into one run, in any order. */
type Group = readonly (readonly string[])[]

function dinnerOf(input: SeatHallInput, waiting: readonly Participant[], taken: readonly SeatTaken[]): Dinner {
  const index = hallIndex(input.geometry)
  const company = companyOf(input)
  const below = taken.filter(({ seatId }) => index.seats[index.at.get(seatId) ?? -1]?.area !== "stage")
  const staying = new Map(below.map(({ participationId, seatId }) => [participationId, seatId]))
  const people = [...[...staying.keys()].flatMap((id) => company.personOf.get(id) ?? []), ...waiting].sort(byRank)
  const settings = input.tables ?? tableSettings.parse({})
  const constraints = (input.constraints ?? []).filter(({ active }) => active)
  // Whoever is seated here is not on a stage, so requirements about the presidium apply too.
  const rules = seatRulesOf(constraints, index, { ...company, onStage: new Set() })
  const ruled = groupedBy(
    rules.flatMap((rule) => Array.from(rule.people, (id) => ({ id, rule }))),
    ({ id }) => id,
  )
  return {
    input,
    index,
    settings,
    constraints,
    people: new Map(people.map((person) => [person.id, person])),
    rulesOf: new Map(Array.from(ruled, ([id, own]) => [id, own.map(({ rule }) => rule)])),
    wanted: wantedTables({ input, settings, people, staying }),
  }
}

const hardSets = ({ constraints }: Dinner, kind: "nextTo" | "together" | "apart"): (readonly string[])[] =>
  constraints.flatMap((rule) => (rule.kind === kind && rule.weight === "hard" ? [rule.people] : []))

/** Refuses people of whom two must sit apart. */
function mayShareTable(dinner: Dinner): (ids: readonly string[]) => boolean {
  const apart = hardSets(dinner, "apart")
  return (ids) => apart.every((set) => set.filter((id) => ids.includes(id)).length < 2)
}

/** Who must sit side by side. A party that is larger than every table is cut into even parts. */
function linesOf(dinner: Dinner): Line[] {
  const longest = Math.max(1, longestRun(dinner.input.geometry))
  const parties = partiesOf(dinner.people.values()).flatMap((party) => {
    const size = Math.ceil(party.length / Math.ceil(party.length / longest))
    return [...groupedBy(party.keys(), (at) => Math.floor(at / size)).values()].map((part) =>
      part.map((at) => (party[at] as Participant).id),
    )
  })
  return joinLines(
    [...dinner.people.keys()],
    [...parties, ...hardSets(dinner, "nextTo")],
    longest,
    mayShareTable(dinner),
  )
}

/** Joins the lines that must share a table, as far as a run can hold them. */
function groupsOf(dinner: Dinner, lines: readonly (readonly string[])[], runs: readonly FreeRun[]): Group[] {
  const longest = runs.reduce((most, { seats }) => Math.max(most, seats.length), 0)
  const mayShare = mayShareTable(dinner)
  const groupOf = new Map<string, Group>()
  const enter = (group: Group): void => {
    for (const id of group.flat()) groupOf.set(id, group)
  }
  for (const line of lines) enter([line])
  for (const set of hardSets(dinner, "together")) {
    const joined = [...new Set(set.map((id) => groupOf.get(id) ?? []))].flat()
    if (joined.flat().length <= longest && mayShare(joined.flat())) enter(joined)
  }
  return [...new Set(groupOf.values())]
}

/** What the order of seats decides: requirements about seats and neighbours, and accessible chairs. */
function costOfSeats(dinner: Dinner, given: SeatOf, staying: SeatOf, hasAccessible: boolean): number {
  const { index, people, constraints } = dinner
  let cost = 0
  for (const [id, seat] of given) {
    cost += seatCost(dinner, id, seat)
    if (hasAccessible && people.get(id)?.wheelchair && !index.seats[seat]?.accessible) cost += COSTS.notAccessible
  }
  for (const rule of constraints) {
    if (rule.kind !== "nextTo" || !rule.people.some((id) => given.has(id))) continue
    const seats = rule.people.map((id) => [id, given.get(id) ?? staying.get(id) ?? -1] as const)
    const seatOf = new Map(seats.filter(([, seat]) => seat >= 0))
    cost += weightOf(rule) * notSideBySide({ index, seatOf }, rule.people).cost
  }
  return cost
}

/** Packs the groups into the runs. Groups that find no room are taken apart into lines, and with `maySplit` then into people. */
function packGroups(
  dinner: Dinner,
  runs: readonly FreeRun[],
  first: readonly Group[],
  staying: SeatOf,
  maySplit: boolean,
) {
  const seats = runs.reduce((sum, run) => sum + run.seats.length, 0)
  const intoLines = (group: Group): Group[] => group.map((line) => [line])
  const intoPeople = (group: Group): Group[] => group.flat().map((id) => [[id]])
  const packed = (groups: readonly Group[]) => {
    const people = groups.map((group) => group.flat())
    const runOf = pack(packingOf(dinner, runs, people, staying))
    return groups.map((group, at) => ({ group, run: runOf[at] as number }))
  }
  let result = packed(first)
  for (const takeApart of maySplit ? [intoLines, intoPeople] : [intoLines]) {
    const free = result.reduce((rest, { group, run }) => rest - (run === UNSEATED ? 0 : group.flat().length), seats)
    const groups = result.flatMap(({ group, run }) =>
      run === UNSEATED && group.some(({ length }) => length <= free) ? takeApart(group) : [group],
    )
    if (groups.length > result.length) result = packed(groups)
  }
  return result
}

/** The table's host first, and then colleagues after each other. */
function inTableOrder({ people, settings }: Dinner, lines: Group): Group {
  const membersOf = (line: readonly string[]): Participant[] => line.map((id) => people.get(id) as Participant)
  const hostLine = lines.find((line) => membersOf(line).some((person) => canHost(settings, person)))
  const colleagues = groupedBy(hostLine ? new Set([hostLine, ...lines]) : lines, (line) => {
    const { groupId, unit } = membersOf(line)[0] as Participant
    return groupId ?? unitKey(unit)
  })
  return [...colleagues.values()].flat()
}

/** Places count outwards from the seat that faces the door. */
function withReasons({ index, input, people, settings, wanted }: Dinner, given: SeatOf): SeatGiven[] {
  const places = new Map(
    tableRings(input.geometry).flatMap(({ seats, host }) =>
      [host, ...placesAround(seats.length, host, false).guests].map((at, place) => [seats[at]?.id, place] as const),
    ),
  )
  const labels = new Map(input.geometry.tables.map(({ id, label }) => [id, label]))
  const reasonFor = (person: Participant, seat: Seat): SeatReason => {
    const table = labels.get(seat.table ?? "")
    const place = places.get(seat.id) ?? 0
    const main = wanted.top?.places.get(person.id)
    if (table === undefined)
      return { code: "left_over", category: person.category, delegation: person.groupShortName || person.groupName }
    if (main) return { code: "table_place", table, as: main.as, place: main.place }
    if (person.wheelchair && seat.accessible) return { code: "accessible_seat", near: true }
    const isHost = place === 0 && canHost(settings, person)
    return { code: "table_place", table, as: isHost ? "host" : "guest", place: isHost ? 0 : Math.max(1, place) }
  }
  return [...given]
    .sort(([, a], [, b]) => a - b)
    .map(([participationId, number]) => {
      const seat = index.seats[number] as Seat
      return { participationId, seatId: seat.id, reason: reasonFor(people.get(participationId) as Participant, seat) }
    })
}

/**
 * Seats `waiting` on the free seats below the stage, and moves nobody in `taken`. The main table goes by precedence, and parties sit side
 * by side. Listed and reserved tables, diets and requirements are obeyed, and colleagues share tables where they can. A party that finds
 * no neighbouring seats stays in `left`, unless `maySplit`. The same input, in any order, gives the same seats.
 */
export function seatTables(
  input: SeatHallInput,
  waiting: readonly Participant[],
  taken: readonly SeatTaken[],
  maySplit: boolean,
): { given: SeatGiven[]; left: Participant[] } {
  const dinner = dinnerOf(input, waiting, taken)
  const { index, people, wanted } = dinner
  const seatOf = new Map<string, number>()
  const used = new Set(taken.map(({ seatId }) => index.at.get(seatId)))
  const sit = (seats: Iterable<readonly [string, number | undefined]>): void => {
    for (const [id, seat] of seats) {
      if (seat === undefined || !people.has(id)) continue
      seatOf.set(id, seat)
      used.add(seat)
    }
  }
  const isFree = (seat: number): boolean => !used.has(seat) && index.seats[seat]?.blocked === false
  sit(taken.map(({ participationId, seatId }) => [participationId, index.at.get(seatId)]))
  sit(Array.from(wanted.top?.places ?? [], ([id, { seatId }]) => [id, index.at.get(seatId)]))

  const lines = linesOf(dinner).filter(({ ids }) => ids.some((id) => !seatOf.has(id)))
  const begun = lines.filter(({ ids }) => ids.some((id) => seatOf.has(id)))
  const costBeside = ({ sets }: Line, way: SeatOf): number => {
    const both = { index, seatOf: new Map([...seatOf, ...way]) }
    const tables = Array.from(way, ([id, seat]) => tableCost(dinner, id, placeOfSeat(index.seats[seat] as Seat)))
    const split = sets.map((set) => COSTS.hardRule * notSideBySide(both, set).cost)
    return [...tables, ...split].reduce((sum, cost) => sum + cost, costOfSeats(dinner, way, seatOf, true))
  }
  sit(seatBesideOwn(index, begun, seatOf, isFree, costBeside))

  const runs = freeRuns(index, isFree)
  const partyIds = partyIdsByMember(people.values())
  const hasPartyMember = (id: string): boolean => partyIds.get(id)?.some((other) => seatOf.has(other)) ?? false
  const rest = lines
    .map((line) =>
      line.ids.filter((id) => !seatOf.has(id) && (maySplit || !begun.includes(line) || !hasPartyMember(id))),
    )
    .filter(({ length }) => length > 0)
  const packed = packGroups(dinner, runs, groupsOf(dinner, rest, runs), seatOf, maySplit)
  const hostSeats = new Map(tableRings(input.geometry).map(({ table, seats, host }) => [table.id, seats[host]?.id]))
  for (const [number, own] of groupedBy(packed, ({ run }) => run)) {
    const run = runs[number]
    if (!run) continue
    const hasAccessible = run.seats.some((seat) => index.seats[seat]?.accessible)
    const order = inTableOrder(
      dinner,
      own.flatMap(({ group }) => group),
    )
    const first = index.at.get(hostSeats.get(run.place) ?? "")
    sit(orderSeats(run, order, first, (given) => costOfSeats(dinner, given, seatOf, hasAccessible)))
  }
  const given = new Map(waiting.filter(({ id }) => seatOf.has(id)).map(({ id }) => [id, seatOf.get(id) as number]))
  return { given: withReasons(dinner, given), left: waiting.filter(({ id }) => !given.has(id)).sort(byRank) }
}
