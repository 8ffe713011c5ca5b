import { writeAudit } from "@/lib/core/audit/store"
import type { Reporting, Writing } from "@/lib/core/contracts/change"
import { actorId } from "@/lib/kernel/actor"
import { type ChangeRecord, recordFormat } from "../schema/record"

/** Stores a change with its audit row, and returns its id. */
export async function writeRecord({ tx, actor, event, now }: Writing, record: ChangeRecord): Promise<string> {
  const { what, subject, meetings } = record
  const { id } = await tx.lateChange.create({
    data: {
      eventId: event.id,
      subjectName: subject.name,
      record: recordFormat.freeze(record),
      at: now,
      byId: actorId(actor),
      byName: actor.name,
    },
    select: { id: true },
  })
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "change.confirm",
    subject: { kind: "change", id, title: subject.name },
    after: { what, meetings: meetings.map(({ title }) => title) },
  })
  return id
}

/** Marks changes as undone that were overtaken before any review arranged them. */
export async function dropRecords({ tx, actor, now }: Reporting, ids: readonly string[]): Promise<void> {
  if (ids.length > 0)
    await tx.lateChange.updateMany({
      where: { id: { in: [...ids] } },
      data: { undoneAt: now, undoneByName: actor.name },
    })
}
