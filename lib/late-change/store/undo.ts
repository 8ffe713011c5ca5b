import { writeAudit } from "@/lib/audit/store"
import type { DraftRefusal } from "@/lib/events/store/draft"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { standInAt } from "@/lib/meetings/store/stand-in"
import { type EditRefusal, patchParticipant } from "@/lib/people/store/edit"
import { setRanks } from "@/lib/people/store/ranks"
import { removeParticipants } from "@/lib/people/store/remove"
import type { Tx } from "@/lib/platform/db"
import { endPresence, lockPresence } from "@/lib/presence/store/say"
import type { ProposeRefusal } from "@/lib/publishing/store/propose"
import { moveSeats } from "@/lib/seating/store/move"
import { type ChangeRecord, recordFormat } from "../schema/record"
import { changeTransaction, proposeChanges } from "./propose"
import { movePlacesBack, type PlacesBackRefusal } from "./undo-places"

export type UndoRefusal =
  | DraftRefusal
  | PlacesBackRefusal
  | EditRefusal
  | ProposeRefusal
  | { readonly code: "no_such_change" }
  | { readonly code: "undone_already" }

type Undone = { eventId: string; versionId: string | null }

/**
 * Takes a late change back: everybody sits, chairs and comes as before. Refuses when somebody has been seated elsewhere
 * since, so that nobody's later work is lost. What was published already is proposed anew without the change.
 */
export async function undoChange(
  actor: Actor,
  { eventId, changeId }: { eventId: string; changeId: string },
  now: Date,
): Promise<Outcome<Undone, UndoRefusal>> {
  return changeTransaction<Undone, UndoRefusal>(actor, eventId, async (tx, opened) => {
    const change = await tx.lateChange.findFirst({ where: { id: changeId, eventId } })
    if (!change) return refuse({ code: "no_such_change" })
    if (change.undoneAt) return refuse({ code: "undone_already" })
    const record = recordFormat.open(change.record)
    const moved = await movePlacesBack(tx, actor, eventId, record, change.before)
    if (!moved.ok) return moved
    const back = await putBack(tx, actor, eventId, record, now)
    if (!back.ok) return back
    const ranks = new Map(record.ranks.map(({ participationId, rank }) => [participationId, rank]))
    const ranked = await setRanks(tx, actor, opened, ranks)
    if (!ranked.ok) return ranked
    await tx.task.deleteMany({ where: { id: { in: record.tasks.map(({ id }) => id) }, eventId, status: "OPEN" } })
    await tx.lateChange.update({ where: { id: changeId }, data: { undoneAt: now, undoneByName: actor.name } })
    await writeAudit(tx, actor, {
      eventId,
      action: "change.undo",
      subject: { kind: "change", id: changeId, title: change.subjectName },
    })
    const published = await tx.planVersion.count({
      where: { eventId, status: "PUBLISHED", lateChangeIds: { has: changeId } },
    })
    const proposed = await proposeChanges(tx, actor, opened, { changeId, goesOut: published > 0, note: "" }, now)
    return proposed.ok ? accept({ eventId, versionId: proposed.value }) : proposed
  })
}

/** People, chairs and seats as before. Somebody who joined leaves the list, with their seats. */
async function putBack(
  tx: Tx,
  actor: Actor,
  eventId: string,
  record: ChangeRecord,
  now: Date,
): Promise<Outcome<null, UndoRefusal>> {
  const { subject, newcomer, presenceId, instead, seats } = record
  for (const { meetingId, chosen } of instead) {
    const named = await standInAt(tx, actor, { eventId, meetingId, out: chosen, in: subject })
    if (!named.ok) return named
  }
  if (record.details) {
    const patched = await patchParticipant(tx, actor, { eventId, id: subject.id, patch: record.details })
    if (!patched.ok) return patched
  }
  const gone = newcomer?.id
  for (const { planId, cards } of seats) {
    const own = cards.filter(({ participationId }) => participationId === gone)
    const leaves = own.flatMap(({ participationId, to }) => (to ? { participationId, from: to.seatId, to: null } : []))
    if (leaves.length === 0) continue
    const left = await moveSeats(tx, actor, {
      eventId,
      planId,
      moves: leaves.map((move) => ({ ...move, reason: null })),
    })
    if (!left.ok) return left
  }
  const person = presenceId === null ? null : await lockPresence(tx, eventId, subject.id)
  const receipt = await tx.presence.findFirst({ where: { id: presenceId ?? "", endedAt: null } })
  if (person && receipt) await endPresence(tx, actor, person, receipt, now)
  for (const { planId, cards } of seats) {
    const moves = cards
      .filter(({ participationId, from, to }) => participationId !== gone && from?.seatId !== to?.seatId)
      .map(({ participationId, from, to }) => ({
        participationId,
        from: to?.seatId ?? null,
        to: from?.seatId ?? null,
        reason: null,
      }))
    if (moves.length === 0) continue
    const moved = await moveSeats(tx, actor, { eventId, planId, moves })
    if (!moved.ok) return moved
  }
  if (record.what !== "joins" || !newcomer) return accept(null)
  const removed = await removeParticipants(tx, actor, { eventId, ids: [newcomer.id] })
  return removed.ok ? accept(null) : removed
}
