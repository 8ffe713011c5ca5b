import { writeAudit } from "@/lib/core/audit/store"
import { mayEditArea } from "@/lib/core/events/policy"
import type { EventAccess } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"

/**
 * Stores new ranks (participation id → rank, 1 first, null for none) in a transaction that has opened the event's draft, because a new
 * rank also moves seats. Requires the right to edit people. Refusals: not_allowed.
 */
export async function setRanks(
  tx: Tx,
  actor: Actor,
  { event, membership }: EventAccess,
  ranks: ReadonlyMap<string, number | null>,
): Promise<Outcome<null, { readonly code: "not_allowed" }>> {
  if (!mayEditArea(actor, membership, "people")) return refuse({ code: "not_allowed" })
  const rows = await tx.participation.findMany({
    where: { eventId: event.id, id: { in: [...ranks.keys()] } },
    select: { id: true, rank: true, person: { select: { name: true } } },
    orderBy: { id: "asc" },
  })
  for (const { id, rank: before, person } of rows) {
    const rank = ranks.get(id) ?? null
    await tx.participation.update({ where: { id }, data: { rank } })
    const subject = { kind: "participation", id, title: person.name }
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "people.update",
      subject,
      before: { rank: before },
      after: { rank },
    })
  }
  return accept(null)
}
