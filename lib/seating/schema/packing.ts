/** Free seats in which each is next to the one before. `table`: the number of its table; a run in a row is a table of its own. */
export type Gap = { readonly table: number; readonly seats: number; readonly accessible: number }

/** People who get neighbouring seats in one gap, or no seats. */
export type Block = {
  readonly size: number
  readonly wheelchairs: number
  /** How many of them can host a table. */
  readonly hosts: number
  /** The cost of each gap; infinite where they may not sit. */
  readonly costs: Float64Array
  /** How many of them belong to each circle. */
  readonly circles: readonly { readonly circle: number; readonly count: number }[]
}

/** People of whom each pair at one table costs `weight`, which is negative if they belong together. `seated`: the tables of those who stay. */
export type Circle = { readonly weight: number; readonly seated: readonly number[] }

/** `people` and `hosts` count those who stay. The costs apply once anybody sits there. */
export type PackedTable = {
  readonly people: number
  readonly hosts: number
  readonly openingCost: number
  readonly noHostCost: number
  /** The fewest people that it should have. */
  readonly least: number
}

/** Which block goes into which gap, as plain numbers. If seats are short, the last blocks get none. */
export type Packing = {
  readonly gaps: readonly Gap[]
  readonly tables: readonly PackedTable[]
  readonly blocks: readonly Block[]
  readonly circles: readonly Circle[]
}

/** The costs that the office does not set. Its own weights run from 1 to 100. */
export const COSTS = {
  unseated: 1e9,
  hardRule: 1e6,
  /** Somebody at the top table who was not chosen for it, or the reverse. */
  topTable: 1000,
  notAccessible: 500,
  /** Somebody at a table that the list names for others. */
  guestAtNamedTable: 150,
  /** Somebody at a table that is not needed. More than they gain among their group. */
  spareTable: 100,
  noHost: 40,
  openTable: 30,
  /** For each person fewer than a table's minimum. */
  tooFew: 15,
  /** For each pair of one organisation at one table, as a gain. */
  colleagues: 2,
  /** A single free chair is of no use to a late couple. */
  singleChair: 0.5,
} as const
