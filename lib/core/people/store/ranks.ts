import { writeAudit } from "@/lib/core/audit/store"
import { mayEditArea } from "@/lib/core/events/policy"
import type { EventAccess } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"

type Written = Promise<Outcome<null, { readonly code: "not_allowed" }>>
type SeatFields = { rank: number | null; tableName: string }

/** Stores one field that seating has changed, by participation id, in a transaction that has opened the event's draft. */
async function setSeatField<Field extends keyof SeatFields>(
  tx: Tx,
  actor: Actor,
  { event, membership }: EventAccess,
  field: Field,
  values: ReadonlyMap<string, SeatFields[Field]>,
): Written {
  if (!mayEditArea(actor, membership, "people")) return refuse({ code: "not_allowed" })
  const rows = await tx.participation.findMany({
    where: { eventId: event.id, id: { in: [...values.keys()] } },
    select: { id: true, rank: true, tableName: true, person: { select: { name: true } } },
    orderBy: { id: "asc" },
  })
  for (const row of rows) {
    const after = { [field]: values.get(row.id) ?? null }
    await tx.participation.update({ where: { id: row.id }, data: after })
    const subject = { kind: "participation", id: row.id, title: row.person.name }
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "people.update",
      subject,
      before: { [field]: row[field] },
      after,
    })
  }
  return accept(null)
}

/** Stores new ranks (1 first, null for none), because a new rank also moves seats. Requires the right to edit people. Refusals: not_allowed. */
export const setRanks = (
  tx: Tx,
  actor: Actor,
  access: EventAccess,
  ranks: ReadonlyMap<string, number | null>,
): Written => setSeatField(tx, actor, access, "rank", ranks)

/** The same for the tables that the list names. */
export const setTableNames = (tx: Tx, actor: Actor, access: EventAccess, names: ReadonlyMap<string, string>): Written =>
  setSeatField(tx, actor, access, "tableName", names)
