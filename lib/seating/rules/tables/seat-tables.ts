import { isDeputyHead, isHead } from "@/lib/core/people/rules/heads"
import type { Participant } from "@/lib/core/people/schema"
import type { HallGeometry } from "@/lib/core/venues/schema"
import { isInChina } from "@/lib/kernel/office-profile"
import type { SeatGiven, SeatHallInput, SeatTaken } from "../../schema"
import { type TableSettings, tableSettings } from "../../schema/table"
import { companyOf, peopleIn } from "../constraints/who-where"
import { byRank } from "../stage-people"
import { seatsByGivenRank } from "../top-table"
import { compileTables } from "./compile"
import { atConsecutiveTables, withFewestTables } from "./consecutive"
import { layTables } from "./lay"
import { buildTables } from "./problem"
import { advanceSearch, startSearch } from "./search"
import { tableWishes } from "./wishes"

/** A fixed seed and number of steps, so that the same input always gives the same tables. */
const SEED = 1
const STEPS_PER_GUEST = 400
const MOST_STEPS = 240_000

/** 主桌: people with a stored rank, as many as fit. Titles do not matter. */
function mainTableByRank(people: readonly Participant[], { seats, tables }: HallGeometry): TableSettings {
  const main = tables.find((table) => table.main)
  const chairs = main ? seats.filter((seat) => seat.table === main.id && !seat.blocked).length : 0
  const ranked = people.filter((person) => person.rank !== null).sort(byRank)
  const [host = null, ...guests] = ranked.slice(0, chairs).map(({ id }) => id)
  // In China number two sits opposite the host, and elsewhere on the host's right.
  const deputyHost = isInChina() ? (guests.shift() ?? null) : null
  return tableSettings.parse({ host, deputyHost, guests })
}

/**
 * 自动排座 at round tables: the main table by rank, delegations together where possible. Does not know the hosts and
 * diets from the page of tables. `left`: people without a chair.
 */
export function seatTables(
  input: SeatHallInput,
  people: readonly Participant[],
  locks: readonly SeatTaken[],
): { given: SeatGiven[]; left: Participant[] } {
  const { constraints = [] } = input
  const company = companyOf(input)
  const seats = locks.map((lock) => ({ ...lock, locked: true, reason: null }))
  const locked = locks.flatMap((lock) => company.personOf.get(lock.participationId) ?? [])
  // Where nobody was chosen for the top table, it is filled like any other.
  const hasTopTable = !seatsByGivenRank(input.customs) || locks.length > 0 || people.some(({ rank }) => rank !== null)
  const geometry = hasTopTable
    ? input.geometry
    : { ...input.geometry, tables: input.geometry.tables.map((table) => ({ ...table, main: false })) }
  const wishes = tableWishes(constraints, geometry, (who) =>
    // There is no stage here, so the presidium is included.
    peopleIn(who, company, true).map(({ id }) => id),
  )
  const allTables = buildTables({
    geometry,
    people: [...locked, ...people].sort(byRank).map((person) => ({
      id: person.id,
      name: person.name,
      category: person.category,
      groupId: person.groupId,
      guestOfId: person.guestOfId,
      rank: person.rank,
      leads: isHead(person) || isDeputyHead(person),
      diet: "" as const,
    })),
    settings: mainTableByRank([...locked, ...people], geometry),
    wishes,
    seats,
    knowsDiets: false,
  })
  // A lock or a requirement may need any table.
  const mayCloseTables = seatsByGivenRank(input.customs) && locks.length === 0 && wishes.length === 0
  const built = mayCloseTables ? withFewestTables(allTables) : allTables
  const start = startSearch(built.problem, SEED)
  const steps = Math.min(MOST_STEPS, STEPS_PER_GUEST * built.guests.length)
  const found = advanceSearch(compileTables(built.problem), start, steps)
  const own = new Set(people.map((person) => person.id))
  const best = seatsByGivenRank(input.customs) ? atConsecutiveTables(built, found.best) : found.best
  const given = layTables(built, seats, best).flatMap(({ seatId, participationId, reason }): SeatGiven[] =>
    own.has(participationId) && reason ? [{ seatId, participationId, reason }] : [],
  )
  const seated = new Set(given.map((assignment) => assignment.participationId))
  return { given, left: people.filter((person) => !seated.has(person.id)) }
}
