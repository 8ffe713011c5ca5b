import { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { wholeItemsWhere } from "../queries/items"
import { recounted } from "../rules/recount"
import { AT_WORK } from "../schema/item"
import { appendStep, auditItem, openBooks } from "./books"

/** Counts the periods of the items at work by the calendar as it is stored in `tx`. A deadline that moves gets a step. */
export async function recountItems(tx: Tx, actor: Actor, now: Date): Promise<void> {
  const books = await openBooks(tx, actor, now)
  const counted = { state: { in: [...AT_WORK] }, steps: { some: { counting: { not: Prisma.DbNull } } } }
  for (const item of await wholeItemsWhere(tx, counted)) {
    const dates = recounted(item, books.ownDays)
    if (!dates) continue
    await appendStep(books, { ...dates, itemId: item.id, kind: "recount", day: books.today })
    await auditItem(books, "follow_up.recount", item, { before: { dueAt: item.due }, after: { dueAt: dates.due } })
  }
}
