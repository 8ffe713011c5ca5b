import { tellPeople } from "@/lib/core/notices/store/tell-people"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { roomNamer } from "../rules/words"
import type { WayBack } from "../schema/inputs"
import type { OpenLodging } from "./open"

/** What takes a change of stays back, and the names of those whom no message has reached. */
export type StaysChanged = { readonly back: WayBack; readonly toCall: readonly string[] }

/** Once a version is published, tells those whom a change of stays has given another room, or none. */
export async function withGuestsTold(
  { tx, event, lodging, now }: OpenLodging,
  written: Outcome<WayBack>,
): Promise<Outcome<StaysChanged>> {
  if (!written.ok) return written
  const back = written.value
  // The way back leads from the new room to the old stay.
  const moves = back.filter(({ was, to }) => was !== (to?.roomId ?? null))
  if (moves.length === 0 || (await tx.planVersion.count({ where: { eventId: event.id, status: "PUBLISHED" } })) === 0)
    return accept({ back, toCall: [] })
  const rooms = new Map(moves.map(({ participationId, was }) => [participationId, was]))
  const nameOf = roomNamer(lodging)
  const words = (locale: Locale, id: string) => {
    const t = wordsFor(locale, "lodging")
    const roomId = rooms.get(id)
    const line = roomId ? t("mail.room", { room: nameOf(roomId) }) : t("mail.none")
    return { title: t("mail.title"), body: "", lines: [line] }
  }
  const { toCall } = await tellPeople(tx, event, { key: `lodging:${newId()}`, to: [...rooms.keys()], words }, now)
  return accept({ back, toCall })
}
