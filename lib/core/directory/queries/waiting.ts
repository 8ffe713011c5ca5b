import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { mayEditArea } from "@/lib/core/events/policy"
import { eventIn, idsWhere } from "@/lib/core/events/queries/current"
import { keptBodies } from "@/lib/core/people/queries/joinable"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { openOffers } from "./offers"

/** Events still to come whose bodies have changed since they took their people. */
export const waiting: Waiting = async ({ actor, now, locale, events }) => {
  const ids = idsWhere(
    events,
    (event) =>
      !event.isAdjourned && event.startsOn >= dayOf(now, event.zone) && mayEditArea(actor, event.membership, "people"),
  )
  if (ids.length === 0) return []
  const taking = await db().eventBody.groupBy({
    by: ["eventId"],
    where: { eventId: { in: ids }, body: keptBodies(actor) },
    orderBy: { eventId: "asc" },
  })
  const t = wordsFor(locale, "directory")
  const items: WaitingItem[] = []
  for (const { eventId } of taking) {
    const event = eventIn(events, eventId)
    const count = (await openOffers(db(), actor, event)).length
    if (count === 0) continue
    items.push({
      code: "members_changed",
      id: eventId,
      due: event.due,
      kind: t("offers.word"),
      sentence: t("offers.title", { count }),
      detail: event.shortTitle,
      href: `/events/${eventId}/people/directory`,
      button: t("offers.open"),
      marks: "people",
      eventId,
    })
  }
  return items
}
