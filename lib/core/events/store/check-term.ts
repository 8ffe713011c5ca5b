import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import type { Tx } from "@/lib/platform/db"
import { loadTerms } from "../queries/terms"
import { hasEnded, type TermRefusal } from "../rules/terms"

/** A body meets only within its term. This waits for a change of term that is under way. Refusals: term_ended, term_not_begun. */
export async function checkTerm(
  tx: Tx,
  bodyId: string | null,
  day: string,
  endDay: string = day,
): Promise<Outcome<null, TermRefusal>> {
  if (!bodyId) return accept(null)
  await tx.$queryRaw`SELECT 1 FROM "Body" WHERE id = ${bodyId} FOR SHARE`
  const terms = await loadTerms(tx)
  const body = terms.find(({ id }) => id === bodyId)
  if (body?.lastDay && hasEnded(body, endDay)) return refuse({ code: "term_ended", day: body.lastDay })
  const previous = terms.find(({ id }) => id === body?.previousId)
  return previous?.lastDay && !hasEnded(previous, day)
    ? refuse({ code: "term_not_begun", day: dayAfter(previous.lastDay, 1) })
    : accept(null)
}

/** The same for the body of an event. */
export async function checkEventTerm(
  tx: Tx,
  eventId: string,
  day: string,
  endDay: string = day,
): Promise<Outcome<null, TermRefusal>> {
  const { bodyId } = await tx.event.findUniqueOrThrow({ where: { id: eventId }, select: { bodyId: true } })
  return checkTerm(tx, bodyId, day, endDay)
}
