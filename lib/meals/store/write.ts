import { writeAudit } from "@/lib/audit/store"
import { fromMinutes } from "@/lib/kernel/interval"
import { stampOf } from "@/lib/kernel/zoned"
import type { Writing } from "@/lib/nouns/schema/change"
import type { SittingPlan } from "../schema"

type SittingWrite = Pick<SittingPlan, "name" | "from" | "to"> &
  Partial<SittingPlan> & { readonly served?: number | null }

/** Adds a sitting (`id` null) or changes one, and returns its id. The caller has locked the event and checked the right. */
export async function writeSitting(
  { tx, actor, event }: Omit<Writing, "now">,
  id: string | null,
  { from, to, categories, ...plan }: SittingWrite,
): Promise<string> {
  const data = {
    ...plan,
    startsAt: fromMinutes(from),
    endsAt: fromMinutes(to),
    categories: categories && [...categories],
  }
  const row = id
    ? await tx.sitting.update({ where: { id, eventId: event.id }, data: { ...data, revision: { increment: 1 } } })
    : await tx.sitting.create({ data: { ...data, eventId: event.id } })
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: id ? "sitting.update" : "sitting.create",
    subject: { kind: "sitting", id: row.id, title: `${stampOf(row.startsAt, event.zone)} ${row.name}` },
    after: { name: row.name, startsAt: row.startsAt.toISOString(), endsAt: row.endsAt.toISOString() },
  })
  return row.id
}
