import { writeAudit } from "@/lib/core/audit/store"
import type { HoldRefusal } from "@/lib/core/holds/schema"
import { ledgerTransaction, lockRooms } from "@/lib/core/holds/store/transaction"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { inTransaction } from "@/lib/platform/db"
import { contentsOf } from "../queries/contents"
import { type ClosedRefusal, keepClosed } from "./keep-closed"
import { lockToRun, type RunRefusal } from "./running"
import { unusedPersons } from "./unused-persons"

export type DeleteEventRefusal = RunRefusal | HoldRefusal | ClosedRefusal | { readonly code: "event_was_published" }

/**
 * Deletes an event with all its contents (queries/contents.ts) and those of its people whom nothing else needs. Refused once a version
 * has been published, because printed copies exist; such an event is archived instead. The rooms it held go to whoever
 * waits for them.
 */
export function deleteEvent(actor: Actor, eventId: string): Promise<Outcome<{ eventId: string }, DeleteEventRefusal>> {
  return ledgerTransaction(async (tx): Promise<Outcome<{ eventId: string }, DeleteEventRefusal>> => {
    const access = await lockToRun(tx, actor, eventId)
    if (!access.ok) return access
    const published = await tx.planVersion.count({ where: { eventId, number: { not: null } } })
    if (published > 0) return refuse({ code: "event_was_published" })
    await keepClosed(tx, eventId)
    const { title, startsOn, endsOn } = access.value.event
    const contents = await contentsOf(eventId, tx)
    const holds = await tx.occupancy.findMany({
      where: { eventId, subjectKind: "ROOM" },
      select: { subjectId: true },
      distinct: ["subjectId"],
    })
    await lockRooms(
      tx,
      holds.map((row) => row.subjectId),
    )
    await tx.occupancy.deleteMany({ where: { eventId } })
    // Meetings refer to their parents. Clearing the references first allows deleting them all at once.
    await tx.meeting.updateMany({ where: { eventId }, data: { parentId: null } })
    const places = await tx.participation.findMany({ where: { eventId }, select: { personId: true } })
    await tx.event.delete({ where: { id: eventId } })
    const unused = await unusedPersons(
      tx,
      places.map(({ personId }) => personId),
    )
    await tx.$executeRaw`DELETE FROM "Person" WHERE id = ANY(${unused.map(({ id }) => id)})`
    await writeAudit(tx, actor, {
      eventId,
      action: "event.delete",
      subject: { kind: "event", id: eventId, title },
      before: { title, startsOn, endsOn, ...contents },
    })
    return accept({ eventId })
  })
}

/** Archives an event, or restores it. Nothing is lost, but the draft of an archived event cannot be changed. */
export function setArchived(
  actor: Actor,
  eventId: string,
  archived: boolean,
): Promise<Outcome<{ eventId: string }, RunRefusal>> {
  return inTransaction(async (tx) => {
    const access = await lockToRun(tx, actor, eventId)
    if (!access.ok) return access
    await tx.event.update({ where: { id: eventId }, data: { archivedAt: archived ? clock.now() : null } })
    // Nothing of it can be taken back any more.
    if (archived) await tx.step.deleteMany({ where: { eventId } })
    const subject = { kind: "event", id: eventId, title: access.value.event.title }
    await writeAudit(tx, actor, { eventId, action: archived ? "event.archive" : "event.unarchive", subject })
    return accept({ eventId })
  })
}
