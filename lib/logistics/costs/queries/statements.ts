import { z } from "zod"
import { carCostsOfEvent } from "@/lib/cars/car-accounts/queries/event-costs"
import { db, type Tx } from "@/lib/platform/db"
import { fareDifference } from "../rules/sums"
import { COST_PARTS, type CostItem, type CostStatement, LINE_KINDS, type Stage } from "../schema"

const part = z.enum(COST_PARTS)
const kind = z.enum(LINE_KINDS)

/** What was signed, with its corrections. Callers check permissions. */
export async function statementOf(eventId: string, stage: Stage, tx: Tx = db()): Promise<CostStatement | null> {
  const row = await tx.costStatement.findUnique({
    where: { eventId_stage: { eventId, stage } },
    include: { lines: { orderBy: { number: "asc" } } },
  })
  if (!row) return null
  const { lodgingFen, mealsFen, otherFen } = row
  const hasQuota = lodgingFen !== null && mealsFen !== null && otherFen !== null
  return {
    ...row,
    quota: hasQuota ? { lodgingFen, mealsFen, otherFen } : null,
    lines: row.lines.map((line) => ({ ...line, part: part.parse(line.part), kind: kind.parse(line.kind) })),
  }
}

/** By how much the event's trips cost more than its settlement says. 0 without one. Callers check permissions. */
export const faresDifferBy = async (
  eventId: string,
  settlement: CostStatement | null,
  tx: Tx = db(),
): Promise<number> => (settlement ? fareDifference(settlement.lines, await carCostsOfEvent(eventId, tx)) : 0)

export const isSettled = async (eventId: string, tx: Tx): Promise<boolean> =>
  (await tx.costStatement.count({ where: { eventId, stage: "settlement" } })) > 0

/** In the order in which they were entered. Callers check permissions. */
export async function costItemsOf(eventId: string, tx: Tx = db()): Promise<(CostItem & { eventId: string })[]> {
  const rows = await tx.costItem.findMany({ where: { eventId }, orderBy: { id: "asc" } })
  return rows.map((row) => ({ ...row, part: part.parse(row.part) }))
}
