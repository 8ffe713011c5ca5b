import type { ImportPlan } from "@/lib/core/people/rules/import/plan"

/** Whether a file's 序号 puts its people in one order. It does not where it begins anew with each delegation or sheet. */
export function isNumbered({ create, said }: ImportPlan): boolean {
  const rows = [...create, ...said].map(({ row }) => row)
  const numbers = new Set(rows.map(({ values }) => values.listNumber))
  return rows.some(({ cells }) => cells.listNumber) && numbers.size === rows.length
}
