/** "hard" must hold. A number from 1 to 100 is weighed against the others. */
export type TableWeight = "hard" | number

type Rule =
  /** At one table. */
  | { kind: "together"; guests: readonly number[] }
  /** At different tables. */
  | { kind: "apart"; guests: readonly number[] }
  /** These guests sit only at these tables. */
  | { kind: "only"; guests: readonly number[]; tables: readonly number[] }
  /** These guests do not sit at these tables. */
  | { kind: "never"; guests: readonly number[]; tables: readonly number[] }

/** A rule for table plans. */
export type TableRule = { id: string; weight: TableWeight } & Rule

/**
 * Guests and tables as plain numbers. Guests are 0 … guests−1, most important first; if there are too few places, the
 * last ones get none. Seats are numbered table by table, clockwise around each table.
 */
export type TableProblem = {
  /** Places at each table. */
  capacities: readonly number[]
  /** Seats that cannot be used. */
  blocked: readonly number[]
  guests: number
  /** Guests who keep their seat. */
  fixed: readonly { guest: number; seat: number }[]
  rules: readonly TableRule[]
}
