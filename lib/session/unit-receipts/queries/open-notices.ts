import { closedOf } from "@/lib/core/events/queries/closed"
import { receiptRows } from "@/lib/core/notices/queries/receipts"
import type { Tx } from "@/lib/platform/db"
import { db } from "@/lib/platform/db"
import type { UnitMember } from "../schema"

const NEWEST = 10

/** The latest notices about one meeting or one question, each with those of these people who have yet to answer. Callers check permissions. */
export async function openNoticesOf(eventId: string, members: readonly UnitMember[], now: Date, tx: Tx = db()) {
  const ids = members.map(({ id }) => id)
  const { closedIds } = await closedOf(eventId, tx)
  const notices = await tx.notice.findMany({
    where: {
      eventId,
      wantsAnswer: true,
      asksAbout: { not: "EVENT" },
      recipients: { some: { participationId: { in: ids } } },
      OR: [{ meetingId: null }, { meeting: { id: { notIn: [...closedIds] }, cancelledAt: null, endsAt: { gt: now } } }],
    },
    select: { id: true, title: true, body: true, asksAbout: true, meetingId: true },
    orderBy: { id: "desc" },
    take: NEWEST,
  })
  const all = await Promise.all(
    notices.map(async (notice) => ({
      ...notice,
      silent: (await receiptRows(tx, eventId, notice.id, false, ids))
        .filter(({ standing }) => standing === "unanswered")
        .map(({ participationId: id, name }) => ({ id, name })),
    })),
  )
  return all.filter(({ silent }) => silent.length > 0)
}
export type OpenNotice = Awaited<ReturnType<typeof openNoticesOf>>[number]
