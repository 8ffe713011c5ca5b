import { tellPeople } from "@/lib/core/notices/store/tell-people"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { roomNamer } from "../rules/words"
import type { WayBack } from "../schema/inputs"
import type { OpenLodging } from "./open"

/** The names of those whom no message has reached. */
export type StaysChanged = { readonly toCall: readonly string[] }

/** Once a version is published, tells these people their new room, or that they have none. */
export async function tellGuests(
  { tx, event, lodging, now }: OpenLodging,
  rooms: ReadonlyMap<string, string | null>,
): Promise<StaysChanged> {
  if (rooms.size === 0 || (await tx.planVersion.count({ where: { eventId: event.id, status: "PUBLISHED" } })) === 0)
    return { toCall: [] }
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

/** Tells those whom `writeStays` has given another room, or none. */
export async function withGuestsTold(open: OpenLodging, written: Outcome<WayBack>): Promise<Outcome<StaysChanged>> {
  if (!written.ok) return written
  // The way back leads from the new room to the old stay.
  const moves = written.value.filter(({ was, to }) => was !== (to?.roomId ?? null))
  return accept(await tellGuests(open, new Map(moves.map(({ participationId, was }) => [participationId, was]))))
}
