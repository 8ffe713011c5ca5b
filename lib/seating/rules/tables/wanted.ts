import type { Participant } from "@/lib/core/people/schema"
import type { HallTable } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { isInChina } from "@/lib/kernel/office-profile"
import type { SeatHallInput } from "../../schema"
import type { TableSettings } from "../../schema/table"
import { hallIndex } from "../constraints/hall-index"
import { partiesOf } from "../parties"
import { seatsByGivenRank } from "../top-table"
import { listedTables, numberedTables, reservedTables, tablesCalled } from "./claims"
import { type MainPlace, mainTableList, mainTablePlaces } from "./main-table"
import { tableRings } from "./ring"

/** Who belongs at which table, before any search. */
export type WantedTables = {
  /** Participation id → the tables that the list names for them, or else that are reserved for them. */
  readonly tablesOf: ReadonlyMap<string, readonly string[]>
  /** Table id → the only people who may sit there. */
  readonly reserved: ReadonlyMap<string, ReadonlySet<string>>
  /** The tables that the list calls by a name rather than a number. */
  readonly named: ReadonlySet<string>
  /** Empty tables that an ordinary event does not need. */
  readonly spare: ReadonlySet<string>
  /** People with the same table on the list, for whom no table is left. */
  readonly homeless: readonly (readonly string[])[]
  /** Null where the main table is filled like any other. `places`: the seats that the order of precedence gives. */
  readonly top: {
    readonly tableId: string
    readonly people: ReadonlySet<string>
    readonly places: ReadonlyMap<string, MainPlace>
  } | null
}

type Known = {
  readonly input: SeatHallInput
  readonly settings: TableSettings
  /** Everybody below the stage, by rank. */
  readonly people: readonly Participant[]
  /** Participation id → seat id, of those who stay. */
  readonly staying: ReadonlyMap<string, string>
}

const chairsAt = ({ geometry }: SeatHallInput, { id }: HallTable): number =>
  geometry.seats.filter(({ table, blocked }) => table === id && !blocked).length

/**
 * The people named for the main table, or else those with a rank, as many as fit with their parties. Titles do not matter. Places by
 * precedence would separate partners, so ranks give them only where nobody brings one.
 */
function topTable(
  { input, settings, people, staying }: Known,
  tablesOf: WantedTables["tablesOf"],
): WantedTables["top"] {
  const table = numberedTables(input.geometry).find(({ main }) => main)
  if (!table) return null
  const attending = new Set(people.map(({ id }) => id))
  const placesFor = (list: TableSettings) => mainTablePlaces(tableRings(input.geometry), list, attending, staying)
  const parties = partiesOf(people)
  const named = mainTableList(settings, attending)
  if (named.length > 0) {
    const ids = parties.map((party) => party.map(({ id }) => id)).filter((own) => own.some((id) => named.includes(id)))
    return { tableId: table.id, people: new Set(ids.flat()), places: placesFor(settings) }
  }
  const listed = people.filter(({ id }) => tablesOf.get(id)?.includes(table.id))
  const chosen = new Set(listed.map(({ id }) => id))
  const chairs = chairsAt(input, table)
  for (const party of parties) {
    const isCandidate = party.some(({ rank }) => rank !== null) && party.every(({ id }) => !tablesOf.has(id))
    if (isCandidate && chosen.size + party.length <= chairs) for (const { id } of party) chosen.add(id)
  }
  if (chosen.size === 0 && seatsByGivenRank(input.customs)) return null
  const hasPartners = parties.some((party) => party.length > 1 && party.some(({ id }) => chosen.has(id)))
  const ranked = hasPartners ? [] : people.filter(({ id, rank }) => rank !== null && chosen.has(id))
  const [host = null, ...guests] = ranked.map(({ id }) => id)
  // In China number two sits opposite the host, and elsewhere on the host's right.
  const deputyHost = isInChina() ? (guests.shift() ?? null) : null
  return { tableId: table.id, people: chosen, places: placesFor({ ...settings, host, deputyHost, guests }) }
}

/** The last tables, as far as the others hold everybody and one latecomer. */
function spareTables(
  { input, people }: Known,
  { tablesOf, reserved, named, top }: Omit<WantedTables, "spare">,
  inUse: ReadonlySet<string | undefined>,
): Set<string> {
  const spare = new Set<string>()
  if (!seatsByGivenRank(input.customs)) return spare
  const isShared = (tableId: string): boolean =>
    !reserved.has(tableId) && !named.has(tableId) && tableId !== top?.tableId
  const shared = numberedTables(input.geometry).filter(({ id }) => isShared(id))
  let needed = 1 + people.filter(({ id }) => !top?.people.has(id) && (tablesOf.get(id) ?? []).every(isShared)).length
  for (const table of shared.sort((a, b) => Number(inUse.has(b.id)) - Number(inUse.has(a.id)))) {
    if (needed <= 0 && !inUse.has(table.id)) spare.add(table.id)
    needed -= chairsAt(input, table)
  }
  return spare
}

/**
 * Reads the list's tables, the reservations and the main table. People whose table the hall lacks get the one at which most of them
 * sit already, or else the smallest empty one that holds them.
 */
export function wantedTables(known: Known): WantedTables {
  const { input, settings, people, staying } = known
  const { seats, at } = hallIndex(input.geometry)
  const tableOfSeat = (seatId = ""): string | undefined => seats[at.get(seatId) ?? -1]?.table
  const tables = numberedTables(input.geometry)
  const reserved = reservedTables(people, settings)
  const tablesOf = new Map<string, readonly string[]>()
  for (const [tableId, ids] of reserved) for (const id of ids) tablesOf.set(id, [...(tablesOf.get(id) ?? []), tableId])
  const named = new Set<string>()
  const claimed = new Set([...reserved.keys(), ...settings.diets.map(({ tableId }) => tableId)])
  const give = (key: string, own: readonly HallTable[], ids: readonly string[]): void => {
    const tableIds = own.map(({ id }) => id)
    for (const id of ids) tablesOf.set(id, tableIds)
    for (const tableId of tableIds) {
      claimed.add(tableId)
      if (!/^\d+$/.test(key)) named.add(tableId)
      for (const id of ids) reserved.get(tableId)?.add(id)
    }
  }
  const listed = (tables.length > 0 ? listedTables(people) : []).map(({ key, people: own }) => ({
    key,
    ids: own.map(({ id }) => id),
    found: tablesCalled(key, tables),
  }))
  for (const { key, ids, found } of listed) if (found.length > 0) give(key, found, ids)

  const isKeptForRank = !seatsByGivenRank(input.customs) || people.some(({ rank }) => rank !== null)
  const current = new Map(input.current?.map(({ participationId, seatId }) => [participationId, seatId]))
  const inUse = new Set(Array.from(staying.values(), (seatId) => tableOfSeat(seatId)))
  const homeless: string[][] = []
  const lacking = listed.filter(({ found }) => found.length === 0).sort((a, b) => b.ids.length - a.ids.length)
  for (const { key, ids } of lacking) {
    const reservedForAll = tables.filter(({ id }) => ids.every((own) => reserved.get(id)?.has(own)))
    const sitting = groupedBy(ids, (id) => tableOfSeat(staying.get(id) ?? current.get(id)))
    const countAt = ({ id }: HallTable): number => sitting.get(id)?.length ?? 0
    const isOwn = (table: HallTable): boolean => ids.some((id) => tableOfSeat(staying.get(id)) === table.id)
    const [free] = tables
      .filter((table) => !claimed.has(table.id) && !(table.main && isKeptForRank))
      .filter((table) => !inUse.has(table.id) || isOwn(table))
      .map((table) => ({ table, chairs: chairsAt(input, table) }))
      .filter(({ chairs }) => chairs >= ids.length)
      .sort((a, b) => countAt(b.table) - countAt(a.table) || a.chairs - b.chairs)
    if (reservedForAll.length > 0) give(key, reservedForAll, ids)
    else if (free) give(key, [free.table], ids)
    else homeless.push(ids)
  }
  const wanted = { tablesOf, reserved, named, homeless, top: topTable(known, tablesOf) }
  return { ...wanted, spare: spareTables(known, wanted, new Set([...claimed, ...inUse])) }
}
