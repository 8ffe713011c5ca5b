import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { authorsOf, mayCheckVersion, mayRunEvent } from "@/lib/core/events/policy"
import { dayAndTime } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { listSeriesToExtend } from "./series-waiting"

/** Notices of small meetings that wait for the reader: to be checked, or to be sent again. */
const listNotices: Waiting = async ({ actor, now, locale, events }) => {
  const versions = await db().planVersion.findMany({
    where: {
      eventId: { in: [...events.keys()] },
      event: { kind: "meeting", meetings: { some: { endsAt: { gt: now } } } },
    },
    orderBy: { id: "desc" },
    omit: { snapshot: true },
    include: {
      event: { select: { meetings: { select: { id: true, title: true, startsAt: true, cancelledAt: true } } } },
    },
  })
  const t = wordsFor(locale, "smallMeetings")
  const newest = versions.filter((version) => versions.find(({ eventId }) => eventId === version.eventId) === version)
  return newest.flatMap((version): WaitingItem[] => {
    const event = events.get(version.eventId)
    const [meeting] = version.event.meetings
    if (!event || event.isAdjourned || !meeting?.startsAt) return []
    const { title, startsAt } = meeting
    const item = {
      id: version.id,
      due: event.due < startsAt ? event.due : now,
      href: `/meetings/${meeting.id}`,
      marks: "meetings",
    }
    if (
      version.status === "PROPOSED" &&
      mayCheckVersion(actor, event.membership, authorsOf(version)) &&
      event.membership
    ) {
      const detail = t("waiting.checkDetail", {
        name: version.authorName,
        when: dayAndTime(startsAt, event.zone, locale),
      })
      const words = {
        kind: t("waiting.checkKind"),
        sentence: t("waiting.check", { title }),
        detail,
        button: t("waiting.checkKind"),
      }
      return [{ ...item, ...words, code: "meeting_notice_to_check" }]
    }
    if (version.status !== "RETURNED" || version.authorId !== actor.id || !mayRunEvent(actor, event.membership))
      return []
    const detail = t("notice.returned", { by: version.checkerName ?? "", reason: version.returnReason ?? "" })
    const words = {
      kind: t("notice.title"),
      sentence: t("waiting.returned", { title }),
      detail,
      button: t("waiting.open"),
    }
    return [{ ...item, ...words, code: "meeting_notice_returned" }]
  })
}

export const waiting: Waiting = async (input) =>
  (await Promise.all([listNotices(input), listSeriesToExtend(input)])).flat()
