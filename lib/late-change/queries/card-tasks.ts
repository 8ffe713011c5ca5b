import type { Tx } from "@/lib/platform/db"
import type { CardTaskLine, SeatsLine } from "../schema/lines"

/** Cards stand an hour before the meeting. */
const READY_BEFORE = 60 * 60_000

/**
 * The tasks for the cards that have to be moved: one for each person who has the cards of these meetings, due an hour
 * before the first of them. Nobody has them: one task without an owner.
 */
export async function cardTaskLines(
  eventId: string,
  seats: readonly SeatsLine[],
  now: Date,
  tx: Tx,
): Promise<CardTaskLine[]> {
  const moving = seats.filter(({ cards }) => cards.length > 0)
  if (moving.length === 0) return []
  const tasks = await tx.task.findMany({
    where: { eventId, kind: "NAME_CARDS", meetingId: { in: moving.map(({ meetingId }) => meetingId) } },
    select: { meetingId: true, owner: { select: { id: true, person: { select: { name: true } } } } },
  })
  const ownerOf = new Map(
    tasks.map(({ meetingId, owner }) => [meetingId, owner && { id: owner.id, name: owner.person.name }]),
  )
  const lines = new Map<string | undefined, CardTaskLine>()
  for (const { meetingId, startsAt, cards } of moving) {
    const owner = ownerOf.get(meetingId) ?? null
    const line = lines.get(owner?.id) ?? { meetingId, owner, meetings: 0, cards: 0, dueAt: null }
    const due = startsAt && new Date(Math.max(now.getTime(), Date.parse(startsAt) - READY_BEFORE)).toISOString()
    const dueAt = due !== null && (line.dueAt === null || due < line.dueAt) ? due : line.dueAt
    lines.set(owner?.id, { ...line, meetings: line.meetings + 1, cards: line.cards + cards.length, dueAt })
  }
  return [...lines.values()]
}
