import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { noteCall, tickLines } from "@/lib/workflows/by-hand/store/tick"
import { must } from "../must"
import type { DemoOffice } from "../office"

const LEFT = 3

/** Three people have yet to hear of a meeting of this week, and one of them has not answered the telephone. */
export async function peopleToTell({ organiser, now }: DemoOffice): Promise<void> {
  const { matters } = await untoldFor(organiser, now)
  const { round, open, eventId } = must(
    "a notice to pass on",
    matters.find((matter) => matter.open.length > LEFT && matter.open[0]?.isWhole && Number(matter.due) > Number(now)),
  )
  // All else counts as told long ago.
  await db().handMessage.deleteMany({ where: { round: { not: round } } })
  const notices = await db().notice.findMany({ where: { eventId: { not: eventId }, event: { kind: "meeting" } } })
  for (const { id: noticeId, createdAt: readAt } of notices)
    await db().noticeRecipient.updateMany({ where: { noticeId, readAt: null }, data: { readAt } })
  for (const { participationId } of open.slice(0, -LEFT))
    must("tick", await tickLines(organiser, { round, participationId, how: "direct", via: "" }, now))
  const { participationId } = must("somebody to call", open.at(-1))
  must("call", await noteCall(organiser, { round, participationId, result: "noAnswer" }, now))
}
