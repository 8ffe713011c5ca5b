import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { fromMinutes } from "@/lib/kernel/interval"
import { stampOf } from "@/lib/kernel/zoned"
import type { Sitting, SittingPlan } from "../schema"

type SittingWrite = Pick<SittingPlan, "name" | "from" | "to"> &
  Partial<SittingPlan> & {
    readonly served?: number | null
    /** That of a deleted sitting which is restored. */
    readonly id?: string
  }

export const sittingSubject = ({ id, name, from }: Pick<Sitting, "id" | "name" | "from">, zone: string) => ({
  kind: "meal",
  id,
  title: `${stampOf(fromMinutes(from), zone)} ${name}`,
})

const audited = (row: { name: string; place: string; startsAt: Date; endsAt: Date }) => ({
  name: row.name,
  address: row.place,
  startsAt: row.startsAt.toISOString(),
  endsAt: row.endsAt.toISOString(),
})

/** Adds a sitting (`id` null) or changes one, and returns its id. The caller has locked the event and checked the right. */
export async function writeSitting(
  { tx, actor, event }: Omit<Writing, "now">,
  id: string | null,
  { from, to, categories, waves, ...plan }: SittingWrite,
): Promise<string> {
  const data = {
    ...plan,
    startsAt: fromMinutes(from),
    endsAt: fromMinutes(to),
    categories: categories && [...categories],
    waves: waves && [...waves],
  }
  const old = id ? await tx.sitting.findUnique({ where: { id } }) : null
  const row = id
    ? await tx.sitting.update({ where: { id, eventId: event.id }, data: { ...data, revision: { increment: 1 } } })
    : await tx.sitting.create({ data: { ...data, eventId: event.id } })
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: id ? "meal.update" : "meal.create",
    subject: sittingSubject({ ...row, from }, event.zone),
    before: old && audited(old),
    after: audited(row),
  })
  return row.id
}
