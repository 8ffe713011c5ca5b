import type { Participant } from "@/lib/core/people/schema"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { SeatTaken } from "../../schema"
import { listedTables, numberedTables, tableKey, tablesCalled } from "./claims"

/** True if a table that both layouts have has another number or name. */
export function renamesTables(before: HallGeometry, after: HallGeometry): boolean {
  const was = new Map(before.tables.map(({ id, label, name = "" }) => [id, `${label} ${name}`]))
  return after.tables.some(({ id, label, name = "" }) => was.has(id) && was.get(id) !== `${label} ${name}`)
}

/**
 * What the list must now say, by participation id, to mean the same tables as before. While none of its people sits at a table, the list
 * stays: the room is then being numbered to match it.
 */
export function relistedTables(
  before: HallGeometry,
  after: HallGeometry,
  people: readonly Participant[],
  seats: readonly SeatTaken[],
): Map<string, string> {
  const tableOfSeat = new Map(before.seats.map(({ id, table }) => [id, table]))
  const tableOf = new Map(seats.map(({ participationId, seatId }) => [participationId, tableOfSeat.get(seatId)]))
  const now = numberedTables(after)
  const names = new Map<string, string>()
  for (const { key, people: listed } of listedTables(people)) {
    const [was, ...further] = tablesCalled(key, numberedTables(before))
    const is = now.find(({ id }) => id === was?.id)
    if (!was || !is || further.length > 0 || tablesCalled(key, now).includes(is)) continue
    if (listed.every(({ id }) => tableOf.get(id) !== is.id)) continue
    const text = tableKey(was.label) === key ? is.label : is.name || is.label
    for (const { id, tableName } of listed) if (tableName) names.set(id, text)
  }
  return names
}
