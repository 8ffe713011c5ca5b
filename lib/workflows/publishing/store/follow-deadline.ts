import type { Writing } from "@/lib/core/contracts/change"
import { replyDeadlineIn } from "@/lib/core/meetings/rules/note-times"
import { instantOfField } from "@/lib/kernel/zoned"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

/** When a small meeting's requirements get a new deadline for replies, that replaces the deadline of every earlier notice and letter. */
export async function followNewDeadline(
  { tx, event }: Writing,
  { before, after }: { readonly before: PlanSnapshot | null; readonly after: PlanSnapshot },
): Promise<void> {
  const [was, is = ""] = [before, after].map((plan) => replyDeadlineIn(plan?.meetings[0]?.note ?? "", event.startsOn))
  const answerBy = is === was ? null : instantOfField(is, event.zone)
  if (answerBy)
    await tx.notice.updateMany({ where: { eventId: event.id, answerBy: { not: null } }, data: { answerBy } })
}
