import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { messagesOf } from "@/lib/workflows/by-hand/rules/settle"
import type { Matter } from "@/lib/workflows/by-hand/schema"
import { noteCall, tickLines } from "@/lib/workflows/by-hand/store/tick"
import { must } from "../must"
import type { DemoOffice } from "../office"

const LEFT = 3

/** Three people have yet to hear of a meeting of this week, and one of them has not answered the telephone. */
export async function peopleToTell({ organiser, now }: DemoOffice): Promise<void> {
  const smallMeetings = await db().event.findMany({ where: { kind: "meeting" }, select: { id: true } })
  const isComingMeeting = (matter: Matter): boolean =>
    smallMeetings.some(({ id }) => id === matter.eventId) &&
    matter.open.filter(({ news }) => news?.opening).length > LEFT &&
    Number(matter.due) > Number(now)
  const chosen = must("a notice to pass on", (await untoldFor(organiser, now)).matters.find(isComingMeeting))
  // All else counts as told long ago.
  const keys = messagesOf(chosen)
    .filter(({ kind }) => kind === "notice")
    .map(({ key }) => key)
  await db().handMessage.deleteMany({ where: { key: { notIn: keys } } })
  const { open, eventId } = must("its people", (await untoldFor(organiser, now)).matters[0])
  const notices = await db().notice.findMany({ where: { eventId: { not: eventId }, event: { kind: "meeting" } } })
  for (const { id: noticeId, createdAt: readAt } of notices)
    await db().noticeRecipient.updateMany({ where: { noticeId, readAt: null }, data: { readAt } })
  for (const { round, participationId } of open.slice(0, -LEFT))
    must("tick", await tickLines(organiser, { round, participationId, how: "direct", via: "" }, now))
  const { round, participationId } = must("somebody to call", open.at(-1))
  must("call", await noteCall(organiser, { round, participationId, result: "noAnswer" }, now))
}
