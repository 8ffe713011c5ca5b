import { z } from "zod"
import { LONGEST_TOP_TABLE } from "@/lib/seating/rules/top-table"

export const QUICK_LAYOUTS = [
  "boardroom",
  "u",
  "square",
  "facing",
  "topTable",
  "theatre",
  "classroom",
  "round",
] as const
export const MAX_QUICK_PEOPLE = 200
export const TABLE_SIZES = [4, 5, 6, 7, 8, 9, 10, 11, 12, 14, 16, 18, 20] as const

const pastedNames = z.string().max(40_000).default("")

export const quickChartInput = z.object({
  title: z.string().trim().max(120).default(""),
  layout: z.enum(QUICK_LAYOUTS).default("boardroom"),
  names: pastedNames,
  /** The second side of the layout "facing". In other layouts they follow `names`. */
  visitors: pastedNames,
  onRostrum: z.number().int().min(1).max(LONGEST_TOP_TABLE).default(5),
  perTable: z
    .number()
    .int()
    .min(Math.min(...TABLE_SIZES))
    .max(Math.max(...TABLE_SIZES))
    .default(10),
})
export type QuickChartInput = z.output<typeof quickChartInput>
