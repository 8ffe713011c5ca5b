import { itemsWhere } from "@/lib/follow-up/follow-up/queries/items"
import { type Item, STILL_OPEN } from "@/lib/follow-up/follow-up/schema/item"
import { db, type Tx } from "@/lib/platform/db"
import { isSameSeries } from "../rules/start"

const SERIES = { title: true, startsAt: true, event: { select: { bodyId: true, kind: true } } } as const
const markOf = ({ title, event }: { title: string; event: { bodyId: string | null; kind: string } }) => ({
  title,
  bodyId: event.bodyId,
  isSmall: event.kind === "meeting",
})

/** The decisions of the earlier meetings of this one's series that have not been closed. Whoever reads minutes may read the ledger. */
export async function openDecisionsBefore(meetingId: string, tx: Tx = db()): Promise<Item[]> {
  const meeting = await tx.meeting.findUnique({ where: { id: meetingId }, select: SERIES })
  if (!meeting?.startsAt) return []
  const isOpen = { state: { in: [...STILL_OPEN] } }
  const earlier = await tx.meeting.findMany({
    where: {
      startsAt: { lt: meeting.startsAt },
      record: { parts: { some: { decisions: { some: { item: isOpen } } } } },
    },
    select: { ...SERIES, id: true },
  })
  const ids = earlier.filter((other) => isSameSeries(markOf(other), markOf(meeting))).map(({ id }) => id)
  return ids.length === 0
    ? []
    : itemsWhere(tx, { ...isOpen, decision: { part: { minutes: { meetingId: { in: ids } } } } })
}
