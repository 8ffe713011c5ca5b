import { replacementsIn } from "@/lib/core/presence/queries/replaced"
import { db } from "@/lib/platform/db"

/** Who is not counted, because their substitute got the notice (null: the plan) and answers for them. Callers check permissions. */
export async function replacedRecipients(eventId: string, noticeId: string | null): Promise<string[]> {
  const replacements = await replacementsIn(eventId)
  if (replacements.size === 0) return []
  const copies = await db().noticeRecipient.findMany({
    where: {
      participationId: { in: [...replacements.values()] },
      notice: noticeId ? { id: noticeId } : { kind: "PUBLISHED", wantsAnswer: true },
    },
    select: { participationId: true },
  })
  const asked = new Set(copies.map(({ participationId }) => participationId))
  return [...replacements].filter(([, substituteId]) => asked.has(substituteId)).map(([id]) => id)
}
