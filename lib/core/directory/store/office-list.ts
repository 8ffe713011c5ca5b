import { enlistPersons } from "@/lib/core/directory/store/enlist"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { openOffice } from "@/lib/core/events/store/office"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"

/** Puts staff on the list of the office's container, where they can own a task and get a message. Returns their places by person. */
export async function placesInOffice(tx: Tx, personIds: readonly string[]): Promise<ReadonlyMap<string, string>> {
  if ((await tx.event.count({ where: { id: OFFICE_ID } })) === 0) await openOffice()
  const people = personIds.map((personId) => ({ personId, category: "STAFF" as const }))
  const enlisted = await enlistPersons(tx, THE_PROGRAM, { eventId: OFFICE_ID, people })
  if (!enlisted.ok) throw new Error(`The office's list refused: ${enlisted.refusal.code}`)
  return enlisted.value.ids
}
