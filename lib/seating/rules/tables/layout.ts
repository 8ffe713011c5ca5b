import type { TableProblem } from "../../schema/table-search"

/** The table of each seat, and its neighbours. */
export type TableLayout = {
  seats: number
  /** All places: the seats, followed by one place per guest outside the tables. */
  places: number
  /** The number of guests who cannot get a seat. */
  over: number
  tables: number
  /** The table of each place; = `tables` for places outside. */
  tableOf: Int32Array
  /**
   * The neighbours clockwise and counter-clockwise; −1 = none. At a table with two seats, only one has the other on its
   * right.
   */
  right: Int32Array
  left: Int32Array
  usable: Uint8Array
  /** The number of usable seats at each table. */
  room: Int32Array
}

/** The seats of a problem as arrays. */
export function tableLayout({ capacities, blocked, guests }: TableProblem): TableLayout {
  const seats = capacities.reduce((sum, capacity) => sum + capacity, 0)
  const usable = new Uint8Array(seats).fill(1)
  for (const seat of blocked) if (seat >= 0 && seat < seats) usable[seat] = 0
  const free = usable.reduce((sum, count) => sum + count, 0)
  const places = seats + guests
  const layout: TableLayout = {
    seats,
    places,
    over: Math.max(0, guests - free),
    tables: capacities.length,
    tableOf: new Int32Array(places).fill(capacities.length),
    right: new Int32Array(places).fill(-1),
    left: new Int32Array(places).fill(-1),
    usable,
    room: new Int32Array(capacities.length),
  }
  let first = 0
  capacities.forEach((capacity, table) => {
    for (let n = 0; n < capacity; n++) {
      const seat = first + n
      layout.tableOf[seat] = table
      layout.room[table] = (layout.room[table] ?? 0) + (usable[seat] ?? 0)
      const next = n + 1 < capacity ? seat + 1 : capacity > 2 ? first : -1
      layout.right[seat] = next
      if (next >= 0) layout.left[next] = seat
    }
    first += capacity
  })
  return layout
}
