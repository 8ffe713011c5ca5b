import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { aside } from "@/lib/platform/aside"
import { type LodgingFile, plannedImport } from "../queries/import"
import type { ImportWrites } from "../rules/import/plan"
import { roomKey } from "../rules/import/rooms"
import { placementOf } from "../rules/situation"
import { writeRooms } from "./hotels"
import { followNeeds, writeNeeds } from "./needs"
import { auditLodging, inLodging, type OpenLodging, openLodging } from "./open"
import { type StaysChanged, tellGuests } from "./tell"
import { writeSexes, writeStays } from "./write"

/** Writes rooms, needs and stays that belong together. Refuses as `writeRooms` and `writeStays`. */
export async function writeLodging(before: OpenLodging, writes: ImportWrites): Promise<Outcome<null>> {
  const rooms = await writeRooms(before, writes.rooms)
  if (!rooms.ok) return rooms
  await writeSexes(before, writes.sexes)
  await writeNeeds(before, writes.needs)
  const open = await openLodging(before)
  const names = new Map(open.lodging.hotels.map(({ id, name }) => [id, name]))
  const idOf = new Map(open.lodging.rooms.map((room) => [roomKey(names.get(room.hotelId) ?? "", room.number), room.id]))
  const changes = writes.guests.map((guest) => {
    const roomId = idOf.get(guest.roomId ?? "") ?? ""
    const stay = open.situation.lodgers.get(guest.id)?.stay
    return [guest.id, placementOf(guest, roomId, stay?.roomId === roomId && stay.pinned)] as const
  })
  const stays = await writeStays(open, new Map(changes))
  return stays.ok ? followNeeds(before) : stays
}

export type LodgingImported = StaysChanged & { readonly written: number; readonly errors: number }

/**
 * Imports a file as it was previewed, in one transaction, and tells those who get another room. Rows with errors are left out. Refusals: those of the file,
 * import_changed_meanwhile, nothing_to_import.
 */
export const importLodgingFile = (actor: Actor, input: LodgingFile & { digest: string }, now: Date) =>
  inLodging<LodgingImported>(actor, input.eventId, now, async (open) => {
    const tables = await aside("readTables", input.file)
    if (!tables.ok) return tables
    const planned = plannedImport(open.event, open, tables.value, input)
    if (!planned.ok) return planned
    const { preview, writes } = planned.value
    if (preview.digest !== input.digest) return refuse({ code: "import_changed_meanwhile" })
    const count = (...states: string[]): number => preview.rows.filter(({ status }) => states.includes(status)).length
    const done = { written: count("create", "update"), errors: count("error") }
    if (done.written === 0) return refuse({ code: "nothing_to_import" })
    const written = await writeLodging(open, writes)
    if (!written.ok) return written
    await auditLodging(open, "lodging.import", input.file.name, { after: done })
    return accept({ ...done, ...(await tellGuests(open)) })
  })
