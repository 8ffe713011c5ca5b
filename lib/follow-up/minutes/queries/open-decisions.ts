import { loadTerms } from "@/lib/core/events/queries/terms"
import { latestTermId, type Term } from "@/lib/core/events/rules/terms"
import { type Item, isStillOpen, STILL_OPEN } from "@/lib/follow-up/follow-up/schema/item"
import { db, type Tx } from "@/lib/platform/db"
import { isSameSeries } from "../rules/start"
import { itemsOfDecisions } from "./decision-items"

const SERIES = { title: true, startsAt: true, event: { select: { bodyId: true, kind: true } } } as const
const markOf = (
  { title, event }: { title: string; event: { bodyId: string | null; kind: string } },
  terms: readonly Term[],
) => ({
  title,
  bodyId: event.bodyId && latestTermId(terms, event.bodyId),
  isSmall: event.kind === "meeting",
})

/** The decisions of the earlier meetings of this one's series that have not been closed. Whoever reads minutes may read the ledger. */
export async function openDecisionsBefore(meetingId: string, tx: Tx = db()): Promise<Item[]> {
  const meeting = await tx.meeting.findUnique({ where: { id: meetingId }, select: SERIES })
  if (!meeting?.startsAt) return []
  const open = await tx.followUpItem.findMany({
    where: { sourceKind: "decision", state: { in: [...STILL_OPEN] } },
    select: { id: true, sourceId: true },
  })
  const earlier = await tx.minutesDecision.findMany({
    where: {
      OR: [{ itemId: { in: open.map(({ id }) => id) } }, { id: { in: open.map(({ sourceId }) => sourceId) } }],
      part: { minutes: { meeting: { startsAt: { lt: meeting.startsAt } } } },
    },
    select: { id: true, itemId: true, part: { select: { minutes: { select: { meeting: { select: SERIES } } } } } },
  })
  const terms = await loadTerms(tx)
  const ofSeries = earlier.filter(({ part }) =>
    isSameSeries(markOf(part.minutes.meeting, terms), markOf(meeting, terms)),
  )
  return (await itemsOfDecisions(tx, ofSeries)).map(({ item }) => item).filter(({ state }) => isStillOpen(state))
}
