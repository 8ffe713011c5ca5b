import { decidePresence } from "@/lib/core/leave/store/decide"
import { db } from "@/lib/platform/db"
import { repliesInput } from "@/lib/session/unit-receipts/schema"
import { takeReplies } from "@/lib/session/unit-receipts/store/replies"
import { must } from "../must"
import type { DemoOffice, Listed } from "../office"

const REASONS = ["因公出差", "因病住院", "参加上级会议"]

type Answers = { readonly attend: readonly Listed[]; readonly leave: readonly Listed[] }

/** The clerk enters who comes and who asks for leave. */
export async function enterReceipts(
  { clerk }: DemoOffice,
  eventId: string,
  { attend, leave }: Answers,
  now: Date,
): Promise<void> {
  const lines = [
    ...attend.map(({ id }) => ({ participationId: id, answer: "ATTEND" })),
    ...leave.map(({ id }, index) => ({
      participationId: id,
      answer: "LEAVE",
      reason: REASONS[index % REASONS.length],
    })),
  ]
  must("receipts", await takeReplies(clerk, repliesInput.parse({ eventId, lines }), now))
}

/** The organiser approves all leave that has been asked for. */
export async function approveLeave({ organiser }: DemoOffice, eventId: string, now: Date): Promise<void> {
  for (const { id } of await db().presence.findMany({ where: { participation: { eventId }, decision: "PENDING" } }))
    must("leave", await decidePresence(organiser, id, { decision: "APPROVED", note: "" }, now))
}
