import type { Waiting } from "@/lib/core/contracts/waiting"
import { idsWhere } from "@/lib/core/events/queries/current"
import { mayKeepRegister } from "@/lib/day/attendance/policy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

/** Elections whose ballots were issued and whose result is not final. */
export const waiting: Waiting = async ({ actor, now, locale, events }) => {
  const eventIds = idsWhere(events, ({ membership }) => mayKeepRegister(actor, membership))
  if (eventIds.length === 0) return []
  const elections = await db().election.findMany({
    where: { eventId: { in: eventIds }, state: "issued" },
    select: { id: true, eventId: true, meetingId: true, title: true },
    orderBy: { id: "asc" },
  })
  const t = wordsFor(locale, "votes")
  return elections.map(({ id, eventId, meetingId, title }) => ({
    code: "election_to_confirm",
    id,
    due: now,
    kind: t("toDo.kind"),
    sentence: t("toDo.sentence", { title }),
    detail: "",
    href: `/events/${eventId}/attendance/${meetingId}/elections`,
    button: t("toDo.button"),
    marks: "attendance",
    eventId,
  }))
}
