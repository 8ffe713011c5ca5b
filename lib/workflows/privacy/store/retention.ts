import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { db } from "@/lib/platform/db"
import { dueToErase } from "../queries/due"
import { formerPlaces } from "../queries/former-places"
import { eraseByRule } from "./erase"

/** People erased in one round: each reaches into all published versions of their events. */
const MOST = 50

export type Kept = { readonly entries: number; readonly people: number }

/** People leave lists in many ways, so that is looked for here. */
async function noteUnlisted(now: Date): Promise<void> {
  await db().person.updateMany({ where: { unlistedAt: null, participations: { none: {} } }, data: { unlistedAt: now } })
  await db().person.updateMany({
    where: { unlistedAt: { not: null }, participations: { some: {} } },
    data: { unlistedAt: null },
  })
}

/**
 * Removes what the office's rules no longer keep: old audit entries, and people whose last event ended long ago. Does nothing
 * while the rules are off. Several servers may do this at once: a person is erased once.
 */
export async function keepByRule(now: Date): Promise<Kept> {
  const { auditMonths, eraseMonths } = await officeSettingsOf()
  let entries = 0
  if (auditMonths > 0) {
    const until = new Date(now)
    until.setUTCMonth(until.getUTCMonth() - auditMonths)
    const [gone] = await db().$queryRaw<{ entries: number }[]>`SELECT audit_forget(${until})::int AS entries`
    entries = gone?.entries ?? 0
  }
  if (eraseMonths > 0) await noteUnlisted(now)
  const due = (await dueToErase(now)).due.slice(0, MOST)
  const former = await formerPlaces(due)
  let people = 0
  for (const personId of due) {
    // A round takes minutes, in which somebody may be put on a list.
    if (!(await dueToErase(now)).due.includes(personId)) continue
    if (
      await eraseByRule(
        personId,
        former.filter((place) => place.personId === personId),
      )
    )
      people += 1
  }
  return { entries, people }
}
