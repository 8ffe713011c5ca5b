import { THE_PROGRAM } from "@/lib/kernel/actor"
import { officeSettingsOf } from "@/lib/office/queries/settings"
import { db } from "@/lib/platform/db"
import { dueToErase } from "../queries/due"
import { erasePerson } from "./erase"

/** People erased in one round: each reaches into all published versions of their events. */
const MOST = 50

export type Kept = { readonly entries: number; readonly people: number }

/**
 * Removes what the office's rules no longer keep: old audit entries, and people whose last event ended long ago. Does nothing
 * while the rules are off. Several servers may do this at once: a person is erased once.
 */
export async function keepByRule(now: Date): Promise<Kept> {
  const { auditMonths } = await officeSettingsOf()
  let entries = 0
  if (auditMonths > 0) {
    const until = new Date(now)
    until.setUTCMonth(until.getUTCMonth() - auditMonths)
    const [gone] = await db().$queryRaw<{ entries: number }[]>`SELECT audit_forget(${until})::int AS entries`
    entries = gone?.entries ?? 0
  }
  let people = 0
  for (const person of (await dueToErase(now)).due.slice(0, MOST))
    if ((await erasePerson(THE_PROGRAM, person)).ok) people += 1
  return { entries, people }
}
