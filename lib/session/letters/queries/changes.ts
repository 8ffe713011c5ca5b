import type { EventHead } from "@/lib/core/events/schema"
import type { Tx } from "@/lib/platform/db"
import { latestPublished, publishedPlan } from "@/lib/session/itineraries/queries/versions"
import { changesBetween } from "../rules/changes"

type Changes = ReturnType<typeof changesBetween>

/** How many versions back a change is looked for. Each name that a unit sends makes one. */
const MOST_VERSIONS = 200

/** The version that was current when the event's last letter was sent. */
async function loadVersionOfLastLetter(tx: Tx, eventId: string): Promise<number | undefined> {
  const letters = await tx.letter.findMany({ where: { eventId }, select: { noticeId: true } })
  const id = { in: letters.flatMap(({ noticeId }) => noticeId ?? []) }
  const sentAt = (await tx.notice.aggregate({ where: { id }, _max: { createdAt: true } }))._max.createdAt
  if (!sentAt) return undefined
  const where = { eventId, publishedAt: { lte: sentAt } }
  return (await tx.planVersion.aggregate({ where, _max: { number: true } }))._max.number ?? undefined
}

/**
 * What a letter of change has to say: how the newest version differs from the version `since`, or else from the one that the last
 * letter announced, or else from the last one that differs. Callers check permissions.
 */
export async function loadChangesToTell(
  tx: Tx,
  { id: eventId, zone }: EventHead,
  meetingId: string | null,
  since?: number,
): Promise<Changes | undefined> {
  const latest = await latestPublished(tx, eventId)
  if (!latest) return undefined
  const earlier = Array.from({ length: Math.min(latest.number - 1, MOST_VERSIONS) }, (_, at) => latest.number - 1 - at)
  const announced = await loadVersionOfLastLetter(tx, eventId)
  const numbers = since ? [since] : announced && announced < latest.number ? [announced] : earlier
  for (const number of numbers) {
    const before = await publishedPlan(tx, eventId, number)
    const found = before && changesBetween(before, latest.snapshot, meetingId, zone)
    if (found?.changes) return found
  }
  return undefined
}
