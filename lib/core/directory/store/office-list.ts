import { OFFICE_ID } from "@/lib/core/events/schema"
import { ensureOffice } from "@/lib/core/events/store/office"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { enlistPersons } from "./enlist"

/**
 * Gives persons a place on the list of the office's container, to which their messages and their personal page belong. They are its
 * guests, and see nothing of its duty. Whoever has a place keeps it as it is. Returns the places by person.
 */
export async function placesInOffice(tx: Tx, personIds: readonly string[]): Promise<ReadonlyMap<string, string>> {
  await ensureOffice(tx)
  const people = personIds.map((personId) => ({ personId, category: "INVITED" as const }))
  const enlisted = await enlistPersons(tx, THE_PROGRAM, { eventId: OFFICE_ID, people })
  if (!enlisted.ok) throw new Error(`The office's list refused: ${enlisted.refusal.code}`)
  return enlisted.value.ids
}

/** The same for persons who work for the office: they keep duty or own a task, and its forms offer them as staff. */
export async function staffPlacesInOffice(tx: Tx, personIds: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const places = await placesInOffice(tx, personIds)
  await tx.participation.updateMany({ where: { id: { in: [...places.values()] } }, data: { category: "STAFF" } })
  return places
}
