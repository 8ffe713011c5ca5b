import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { mayCheckVersion } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { eventIn, goesOn, idsWhere } from "@/lib/core/events/queries/current"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { maySendNotices } from "@/lib/core/notices/policy"
import { fromMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { lettersOf } from "../queries"

/** Papers that this user can sign, and signed ones that they can send, until their event is over. */
export const waiting: Waiting = async ({ actor, now, locale, events }) => {
  const eventIds = idsWhere(events, (event) => goesOn(event, now))
  if (eventIds.length === 0) return []
  const unsent = await db().letter.findMany({
    where: { eventId: { in: eventIds }, noticeId: null },
    select: { id: true, eventId: true, authorIds: true, signedAt: true },
  })
  const own = unsent.filter(({ eventId, authorIds, signedAt }) => {
    const { membership } = eventIn(events, eventId)
    return signedAt ? maySendNotices(actor, membership) : mayCheckVersion(actor, membership, authorIds)
  })
  const t = wordsFor(locale, "letters")
  const items: WaitingItem[] = []
  for (const eventId of new Set(own.map((letter) => letter.eventId))) {
    const access = await eventFor(actor, eventId)
    const letters = access ? await lettersOf(access.event, await meetingPlansOf(eventId)) : []
    for (const { id, title, number, signed, dueAt } of letters.filter(({ id }) => own.some((row) => row.id === id))) {
      const code = signed ? "letter_to_send" : "letter_to_sign"
      items.push({
        code,
        id,
        due: dueAt === null ? eventIn(events, eventId).due : fromMinutes(dueAt),
        kind: t("toDo.kind"),
        sentence: t(`toDo.sentences.${code}`, { title }),
        detail: number,
        href: `/events/${eventId}/notices/letters?letter=${id}`,
        button: t(`toDo.buttons.${code}`),
        marks: "notices",
        eventId,
      })
    }
  }
  return items
}
