import { EXPENSE_KINDS, type ExpenseKind } from "../schema/money"
import { sumOf } from "./entries"

export type Expense = Readonly<{
  id: string
  vehicleId: string
  day: string
  kind: ExpenseKind
  fen: number
  millilitres: number
  note: string
}>
type Drive = Readonly<{ metres: number; extraFen: number }>

/** One vehicle's year. Amounts are fen, and `tolls` are those of its trips. The rates are null until it has been driven. */
export type VehicleAccount = Readonly<{
  trips: number
  metres: number
  litres: number
  litresPer100Km: number | null
  byKind: readonly number[]
  tolls: number
  total: number
  fenPerKm: number | null
}>

/** `byKind` is in the order of EXPENSE_KINDS. */
export function vehicleAccountOf(drives: readonly Drive[], expenses: readonly Expense[]): VehicleAccount {
  const metres = drives.reduce((sum, drive) => sum + drive.metres, 0)
  const tolls = drives.reduce((sum, { extraFen }) => sum + extraFen, 0)
  const litres = expenses.reduce((sum, { millilitres }) => sum + millilitres, 0) / 1000
  const total = sumOf(expenses) + tolls
  return {
    trips: drives.length,
    metres,
    litres,
    litresPer100Km: metres > 0 && litres > 0 ? Math.round((litres * 1_000_000) / metres) / 10 : null,
    byKind: EXPENSE_KINDS.map((kind) => sumOf(expenses.filter((expense) => expense.kind === kind))),
    tolls,
    total,
    fenPerKm: metres > 0 ? Math.round((total * 1000) / metres) : null,
  }
}
