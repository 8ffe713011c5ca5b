import { placesInOffice } from "@/lib/core/directory/store/office-list"
import { eventFor } from "@/lib/core/events/queries/access"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { DEFAULT_LOCALE, type Locale } from "@/lib/kernel/locale"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import type { Words } from "../rules/words"
import type { Item, Signer } from "../schema/item"

/** Where these persons get a message: on the session's list while it is kept, or else on the office's. */
async function placesFor(tx: Tx, sessionId: string | null, personIds: string[]) {
  const places = await tx.participation.findMany({
    where: { eventId: sessionId ?? "", event: { archivedAt: null }, personId: { in: personIds } },
    select: { id: true },
  })
  if (sessionId && places.length > 0) return { eventId: sessionId, to: places.map(({ id }) => id) }
  return { eventId: OFFICE_ID, to: [...(await placesInOffice(tx, personIds)).values()] }
}

/** Puts one sentence about an item into the outbox for these signers, with the address of their own page. */
export async function tellSigners(
  { tx, now }: { tx: Tx; now: Date },
  { intake, text }: Pick<Item, "intake" | "text">,
  signers: readonly Pick<Signer, "personId">[],
  sentence: (words: Words) => string,
): Promise<void> {
  const personIds = signers.map(({ personId }) => personId).filter((id) => id !== null)
  if (personIds.length === 0) return
  const { eventId, to } = await placesFor(tx, intake.eventId, personIds)
  const access = await eventFor(THE_PROGRAM, eventId, tx)
  if (!access) throw new Error("The event of a place is missing.")
  const head = { ...access.event, shortTitle: wordsFor(DEFAULT_LOCALE, "suggestions")("title") }
  const words = (locale: Locale) => {
    const t = wordsFor(locale, "suggestions")
    return { title: text.title || t("untitled"), body: "", lines: [sentence({ t, locale })] }
  }
  await tellPeople(tx, head, { key: `suggestions:${newId()}`, to, words }, now)
}
