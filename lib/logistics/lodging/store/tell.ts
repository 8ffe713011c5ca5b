import { tellPeople } from "@/lib/core/notices/store/tell-people"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { otherRooms } from "../rules/situation"
import { roomNamer } from "../rules/words"
import { type OpenLodging, openLodging } from "./open"

/** The names of those whom no message has reached. */
export type StaysChanged = { readonly toCall: readonly string[] }

/** Once a version is published, tells those who have another room than `before`, or none. `known`: the lodging as it is now. */
export async function tellGuests(before: OpenLodging, known?: OpenLodging): Promise<StaysChanged> {
  const { tx, event, now } = before
  if ((await tx.planVersion.count({ where: { eventId: event.id, status: "PUBLISHED" } })) === 0) return { toCall: [] }
  const { lodging, situation } = known ?? (await openLodging(before))
  const rooms = otherRooms(before.situation, situation)
  if (rooms.size === 0) return { toCall: [] }
  const nameOf = roomNamer(lodging)
  const words = (locale: Locale, id: string) => {
    const t = wordsFor(locale, "lodging")
    const roomId = rooms.get(id)
    const line = roomId ? t("mail.room", { room: nameOf(roomId) }) : t("mail.none")
    return { title: t("mail.title"), body: "", lines: [line] }
  }
  const { toCall } = await tellPeople(tx, event, { key: `lodging:${newId()}`, to: [...rooms.keys()], words }, now)
  return { toCall }
}
