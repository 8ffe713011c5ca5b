import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import type { Term } from "../rules/terms"

/** The terms of all bodies, oldest first. One that was archived by hand ended on the day before. Callers check permissions. */
export async function loadTerms(tx: Tx = db()): Promise<Term[]> {
  const rows = await tx.body.findMany({ omit: { settings: true }, orderBy: { id: "asc" } })
  if (rows.every(({ archivedAt }) => archivedAt === null)) return rows
  const { zone } = await officeSettingsOf(tx)
  return rows.map((row) => ({
    ...row,
    lastDay: row.lastDay ?? (row.archivedAt && dayAfter(dayOf(row.archivedAt, zone), -1)),
  }))
}
