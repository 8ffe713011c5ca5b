import type { MeetingStateAnswers } from "@/lib/core/contracts/meeting-state"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { accept } from "@/lib/kernel/outcome"

export const stillOpen: MeetingStateAnswers["stillOpen"] = async () => []

/** A close may be dated back. Leave that was taken back before a small meeting was closed ends with it, lest it hold again. */
export const onStateChange: MeetingStateAnswers["onStateChange"] = async ({ tx, event, before, after, now }) => {
  if (after.phase !== "closed" || !isSmallMeeting(event)) return accept(null)
  const endedAt = new Date(after.since)
  const meanwhile = { gt: endedAt, lte: before.phase === "closed" ? new Date(before.since) : now }
  await tx.presence.updateMany({
    where: { participation: { eventId: event.id }, decision: "APPROVED", endedAt: meanwhile },
    data: { endedAt },
  })
  return accept(null)
}
