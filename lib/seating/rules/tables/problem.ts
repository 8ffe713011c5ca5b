import type { HallGeometry } from "@/lib/core/venues/schema"
import type { SeatingSeat } from "../../schema"
import type { Diet, TablePerson, TableSettings, TableWish } from "../../schema/table"
import type { TableProblem } from "../../schema/table-problem"
import { type MainPlace, mainTablePlaces } from "./main-table"
import { type TableRing, tableRings } from "./ring"
import { numbersOf, tableRules } from "./table-rules"

export type TablesInput = {
  geometry: HallGeometry
  /** The participants. */
  people: readonly TablePerson[]
  settings: TableSettings
  wishes: readonly TableWish[]
  seats: readonly SeatingSeat[]
  /** False: diets are not known here. People at a table for a diet stay, and nobody joins them. */
  knowsDiets: boolean
}

/** A table problem with the ids behind its numbers. Guests and seats are in the order of the problem. */
export type BuiltTables = {
  problem: TableProblem
  rings: readonly TableRing[]
  seatIds: readonly string[]
  guests: readonly TablePerson[]
  /** People seated at the main table by name. */
  main: ReadonlyMap<string, MainPlace>
}

/** By rank, then list order, so that the most important people get a place first. */
const inOrder = (people: readonly TablePerson[]): TablePerson[] =>
  [...people].sort((a, b) => (a.rank ?? Number.MAX_SAFE_INTEGER) - (b.rank ?? Number.MAX_SAFE_INTEGER))

const numbered = (ids: readonly string[]): Map<string, number> => new Map(ids.map((id, index) => [id, index]))

/**
 * Converts the tables of a hall and the office's wishes to plain numbers, in which `tableFindings` looks for contradictions. The main table is seated
 * beforehand by rule; locked people keep their seats. Equal input gives an equal problem.
 */
export function buildTables(input: TablesInput): BuiltTables {
  const { settings, seats, wishes, knowsDiets } = input
  const rings = tableRings(input.geometry)
  const ringSeats = rings.flatMap((ring) => ring.seats)
  const seatIds = ringSeats.map((seat) => seat.id)
  const seatAt = numbered(seatIds)
  const tableAt = numbered(rings.map((ring) => ring.table.id))
  const tableOfSeat = rings.flatMap((ring, table) => ring.seats.map(() => table))
  const guests = inOrder(input.people)
  const guestAt = numbered(guests.map((person) => person.id))

  const settled = new Map<string, string>()
  const dietTables = (diet: Diet): number[] =>
    numbersOf(
      settings.diets.flatMap((dietTable) => (dietTable.diet === diet ? [dietTable.tableId] : [])),
      tableAt,
    )
  const forDiets = new Set([...dietTables("halal"), ...dietTables("vegetarian")])
  for (const { participationId, seatId, locked } of seats) {
    const guest = guestAt.get(participationId)
    const seat = seatAt.get(seatId)
    if (guest === undefined || seat === undefined) continue
    if (locked || (!knowsDiets && forDiets.has(tableOfSeat[seat] ?? -1))) settled.set(participationId, seatId)
  }
  const main = mainTablePlaces(rings, settings, new Set(guestAt.keys()), settled)
  for (const [participationId, { seatId }] of main) settled.set(participationId, seatId)

  const mainTable = rings.findIndex(({ table }) => table.main)
  return {
    problem: {
      capacities: rings.map((ring) => ring.seats.length),
      blocked: ringSeats.flatMap((seat, index) => (seat.blocked ? [index] : [])),
      guests: guests.length,
      fixed: [...settled].flatMap(([id, seatId]) => {
        const guest = guestAt.get(id)
        const seat = seatAt.get(seatId)
        return guest === undefined || seat === undefined ? [] : [{ guest, seat }]
      }),
      rules: tableRules({
        guests,
        wishes,
        knowsDiets,
        guestAt,
        tableAt,
        dietTables,
        settled: new Set(settled.keys()),
        main: mainTable < 0 ? null : { table: mainTable, people: new Set(main.keys()) },
      }),
    },
    rings,
    seatIds,
    guests,
    main,
  }
}
