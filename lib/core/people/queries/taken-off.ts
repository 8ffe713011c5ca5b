import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { db, type Tx } from "@/lib/platform/db"
import type { Participant } from "../schema"

/** A small meeting sends its notice only to those who take part. */
const WAS_INVITED = { event: { kind: "meeting" }, receipts: { some: { notice: { kind: "PUBLISHED" } } } } as const

/**
 * Whoever is taken off a small meeting after its notice keeps their place as an auditor, so that they can be told. They are no
 * auditor, and no list shows them. Somebody who was entered as one has had no notice.
 */
export const TAKEN_OFF = { category: "AUDITOR", ...WAS_INVITED } as const

/** The draft or a version without them. Callers check permissions. */
export async function withoutTakenOff<
  Plan extends { readonly people: readonly Pick<Participant, "id" | "category">[] },
>(event: Pick<EventHead, "kind">, plan: Plan, tx: Tx = db()): Promise<Plan> {
  const auditors = isSmallMeeting(event) ? plan.people.filter(({ category }) => category === "AUDITOR") : []
  if (auditors.length === 0) return plan
  const where = { id: { in: auditors.map(({ id }) => id) }, ...WAS_INVITED }
  const gone = await tx.participation.findMany({ where, select: { id: true } })
  return { ...plan, people: plan.people.filter((person) => !gone.some(({ id }) => id === person.id)) }
}
