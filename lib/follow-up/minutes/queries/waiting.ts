import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { mayCheckVersion } from "@/lib/core/events/policy"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { maySendNotices } from "@/lib/core/notices/policy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayReadMinutes, mayWriteMinutes } from "../policy"
import { minutesPath } from "../schema/minutes"
import { stageOf } from "./minutes"

/** Minutes to sign, to send, or to revise after they were returned. They are written after their meeting, so its age does not matter. */
export const waiting: Waiting = async ({ actor, locale, now }) => {
  if (!mayReadMinutes(actor, { areas: [] })) return []
  const rows = await db().minutes.findMany({
    where: {
      event: { ...visibleEvents(actor), archivedAt: null },
      OR: [{ submitted: true }, { returnedFor: { not: "" } }, { letter: { signedAt: { not: null }, noticeId: null } }],
    },
    omit: { head: true },
    include: {
      letter: { select: { number: true, signedAt: true, noticeId: true } },
      meeting: { select: { title: true } },
      event: { select: { members: { where: { userId: actor.id }, select: { areas: true } } } },
    },
  })
  const t = wordsFor(locale, "minutes")
  return rows.flatMap((row): WaitingItem[] => {
    const membership = row.event.members[0] ?? null
    const stage = stageOf(row)
    const what = stage === "signed" ? "send" : stage === "submitted" ? "sign" : "revise"
    const isOwn = {
      send: maySendNotices(actor, membership),
      sign: mayCheckVersion(actor, membership, row.authorIds),
      revise: mayWriteMinutes(actor, membership) && row.authorIds.includes(actor.id),
    }[what]
    const item = {
      code: `minutes_to_${what}`,
      id: row.id,
      due: now,
      kind: t("toDo.kind"),
      sentence: t(`toDo.${what}`, row.meeting),
      detail: row.returnedFor || (row.letter?.number ?? ""),
      href: minutesPath(row.meetingId) + (what === "revise" ? "" : "/issue"),
      button: t(`toDo.buttons.${what}`),
      marks: "meetings",
    }
    return isOwn ? [item] : []
  })
}
