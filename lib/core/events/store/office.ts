import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { officeLocale } from "@/lib/kernel/office-profile"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { OFFICE_ID } from "../schema"

/** The container has no days. One long past keeps it out of everything that looks for events that are under way or to come. */
const NO_DAY = "2000-01-01"

/** Makes the office's container if there is none, and keeps its name and zone those of the office. Returns its id. */
export async function openOffice(): Promise<string> {
  const { name, zone } = await officeSettingsOf()
  const shortTitle = wordsFor(officeLocale(), "events")("officeDuty")
  const head = { title: name || shortTitle, shortTitle, zone }
  const id = OFFICE_ID
  if ((await db().event.count({ where: { id, ...head } })) > 0) return id
  const data = { ...head, id, kind: "office", startsOn: NO_DAY, endsOn: NO_DAY }
  const { count } = await db().event.createMany({ data, skipDuplicates: true })
  if (count === 0) await db().event.update({ where: { id }, data: head })
  return id
}

/** Makes the container for a transaction that needs it. One that exists is left as it is, because the transaction may have locked it. */
export async function ensureOffice(tx: Tx): Promise<void> {
  if ((await tx.event.count({ where: { id: OFFICE_ID } })) === 0) await openOffice()
}
