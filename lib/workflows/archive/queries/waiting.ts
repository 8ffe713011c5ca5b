import type { Waiting } from "@/lib/core/contracts/waiting"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { eventsRunBy, TO_BE_KEPT } from "./list"

/** Minutes and replies take their time, so a session waits this many days before it is asked for. */
const DAYS_AFTER = 30
const MOST = 3

/** Sessions that ended a month ago or more, have no archive, and have not been put away. */
export const waiting: Waiting = async ({ actor, now, zone, locale }) => {
  const over = { kind: "event", archivedAt: null, endsOn: { lt: dayAfter(dayOf(now, zone), -DAYS_AFTER) } }
  const events = await db().event.findMany({
    where: { AND: [eventsRunBy(actor), TO_BE_KEPT, over, { OR: [{ archive: null }, { archive: { madeAt: null } }] }] },
    select: { id: true, shortTitle: true },
    orderBy: { endsOn: "desc" },
    take: MOST,
  })
  const t = wordsFor(locale, "archive")
  return events.map(({ id, shortTitle: title }) => ({
    code: "event_to_archive",
    id,
    due: null,
    kind: t("title"),
    sentence: t("waiting.sentence", { title }),
    detail: t("waiting.detail"),
    href: `/events/${id}/archive`,
    button: t("open"),
    marks: "archives",
  }))
}
