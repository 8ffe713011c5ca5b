import { writeAudit } from "@/lib/core/audit/store"
import { routedPeople } from "@/lib/core/channels/queries"
import { wordsOf } from "@/lib/core/contracts/words"
import { closedOf } from "@/lib/core/events/queries/closed"
import { reopenRequest } from "@/lib/core/leave/store/reopen"
import { askAboutAddressees } from "@/lib/core/notices/store/ask-addressees"
import { type Addressees, addAddressees, collectAddressees } from "@/lib/core/notices/store/tell-people"
import { patchParticipant } from "@/lib/core/people/store/edit"
import { setRanks } from "@/lib/core/people/store/ranks"
import { removeParticipants } from "@/lib/core/people/store/remove"
import { endPresence, forgetReturnedLeave, lockPresence, supposeBack } from "@/lib/core/presence/store/say"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { beforeCommit, type Tx } from "@/lib/platform/db"
import { askAs, askFirst } from "@/lib/platform/editing"
import { moveSeats } from "@/lib/seating/store/move"
import { watchArrangements } from "@/lib/workflows/publishing/store/watch-arrangements"
import { toldByVersion } from "../queries/told"
import { type ChangeRecord, recordFormat } from "../schema/record"
import { leaveEnds } from "./absences"
import { undoAnswers } from "./answers"
import { changeTransaction, proposeChanges } from "./propose"
import { peopleGo } from "./removals"
import { movePlacesBack } from "./undo-places"
import { restoreDays } from "./write-days"

const say = wordsOf("lateChange")

type Undone = { eventId: string; versionId: string | null }

/**
 * Takes a late change back: everybody sits and comes as before, and each noun takes back its answer.
 * Refuses when somebody has been seated elsewhere
 * since, so that nobody's later work is lost. What was published already is proposed anew without the change.
 * The user is asked first, and sees who is told.
 */
export async function undoChange(
  actor: UserActor,
  { eventId, changeId }: { eventId: string; changeId: string },
  now: Date,
  locale: Locale = officeLocale(),
): Promise<Outcome<Undone>> {
  return changeTransaction<Undone>(actor, eventId, async (tx, opened) => {
    const change = await tx.lateChange.findFirst({ where: { id: changeId, eventId } })
    if (!change) return refuse({ code: "no_such_change" })
    if (change.undoneAt) return refuse({ code: "undone_already" })
    const atOnce = collectAddressees(tx)
    askAs(tx, "undo")
    askFirst(tx, [{ title: say((t) => t("record.undo")), lines: [say((t) => t("record.undoAsk"))] }])
    const record = recordFormat.open(change.record)
    const open = await withoutClosedPlans(tx, eventId, record)
    const published =
      (await tx.planVersion.count({ where: { eventId, status: "PUBLISHED", lateChangeIds: { has: changeId } } })) > 0
    const writing = { tx, actor, event: opened.event, now }
    const absentee = record.presenceId ? { id: record.subject.id, isLeaving: false } : undefined
    const differences = await watchArrangements(writing, { absentee })
    const undo = await undoAnswers(writing, record)
    if (!undo.ok) return undo
    const moved = await movePlacesBack(tx, actor, eventId, open, change.before)
    if (!moved.ok) return moved
    const days = await restoreDays(writing, record.days)
    if (!days.ok) return days
    undo.value.answers.unshift(...days.value)
    if (record.presenceId) {
      // Its leave may have been refused and approved again on another page, which has freed more.
      const finish = await leaveEnds(writing, record.presenceId, true)
      beforeCommit(tx, async () => {
        await finish()
        return accept(null)
      })
      await forgetReturnedLeave(tx, eventId, record.presenceId, now)
    }
    if (record.wasRequest && record.presenceId)
      await reopenRequest(tx, actor, opened.event, { id: record.presenceId, isToldLater: published }, now)
    const restore = () => putBack(tx, actor, eventId, open, now)
    // Nobody on leave can be given a seat, and this person had one in spite of their leave.
    const back = await (record.standingLeaveId === null ? restore() : supposeBack(tx, record.subject.id, now, restore))
    if (!back.ok) return back
    const ranks = new Map(record.ranks.map(({ participationId, rank }) => [participationId, rank]))
    const ranked = await setRanks(tx, actor, opened, ranks)
    if (!ranked.ok) return ranked
    undo.value.told.push(...(await differences()))
    await tx.lateChange.update({
      where: { id: changeId },
      data: { undoneAt: now, undoneByName: actor.name, record: recordFormat.freeze({ ...record, undo: undo.value }) },
    })
    await writeAudit(tx, actor, {
      eventId,
      action: "change.undo",
      subject: { kind: "change", id: changeId, title: change.subjectName },
    })
    const before = { ...opened, blockers: [...opened.blockers, ...record.hadBlockers] }
    const proposed = await proposeChanges(tx, actor, before, { changeId, goesOut: published, note: "", locale }, now)
    if (!proposed.ok) return proposed
    const versionId = proposed.value
    // Otherwise the version only carries other changes that were waiting.
    const ids = published && versionId ? await toldByVersion(writing, versionId) : []
    const withVersion: Addressees = { sent: new Map(), toCall: new Map() }
    addAddressees(withVersion, await routedPeople(tx, eventId, ids))
    askAboutAddressees(tx, atOnce, withVersion)
    return accept({ eventId, versionId })
  })
}

/** The record without the seats of meetings that have closed since, which stay as they are. */
async function withoutClosedPlans(tx: Tx, eventId: string, record: ChangeRecord): Promise<ChangeRecord> {
  const { closedIds } = await closedOf(eventId, tx)
  const kept = await tx.seatingPlan.findMany({ where: { meetingId: { in: [...closedIds] } }, select: { id: true } })
  const isOpen = ({ planId }: { planId: string }): boolean => kept.every(({ id }) => id !== planId)
  return { ...record, seats: record.seats.filter(isOpen), closed: record.closed.filter(isOpen) }
}

/** People and seats as before. Somebody who joined leaves the list, with their seats. */
async function putBack(tx: Tx, actor: Actor, eventId: string, record: ChangeRecord, now: Date): Promise<Outcome<null>> {
  const { subject, newcomer, presenceId, seats } = record
  const patch = record.details ?? record.group
  if (patch) {
    const patched = await patchParticipant(tx, actor, { eventId, id: subject.id, patch }, "undo")
    if (!patched.ok) return patched
  }
  const gone = newcomer ? [newcomer.id, ...(record.furtherIds ?? [])] : []
  for (const { planId, cards } of seats) {
    const own = cards.filter(({ participationId }) => gone.includes(participationId))
    const leaves = own.flatMap(({ participationId, to }) => (to ? { participationId, from: to.seatId, to: null } : []))
    // A substitute whose request waits again has left the list with their seats.
    if (leaves.length === 0 || (await tx.participation.count({ where: { id: { in: gone }, listedUntil: null } })) === 0)
      continue
    const left = await moveSeats(tx, actor, {
      eventId,
      planId,
      moves: leaves.map((move) => ({ ...move, reason: null })),
    })
    if (!left.ok) return left
  }
  const person = presenceId === null || record.wasRequest ? null : await lockPresence(tx, eventId, subject.id)
  const receipt = await tx.presence.findFirst({ where: { id: presenceId ?? "", endedAt: null } })
  if (person && receipt) await endPresence(tx, actor, person, receipt, now)
  for (const { planId, cards } of seats) {
    // A return from leave has seated the person again, and may have moved their neighbours back.
    const rows = await tx.seatAssignment.findMany({
      where: { planId },
      select: { participationId: true, seatId: true },
    })
    const current = new Map(rows.map(({ participationId, seatId }) => [participationId, seatId]))
    const moves = cards
      .filter(({ participationId, from, to }) => !gone.includes(participationId) && from?.seatId !== to?.seatId)
      .filter(({ participationId, from }) => current.get(participationId) !== from?.seatId)
      .map(({ participationId, from, to }) => ({
        participationId,
        from: to?.seatId ?? (participationId === subject.id ? current.get(subject.id) : null) ?? null,
        to: from?.seatId ?? null,
        reason: null,
      }))
    if (moves.length === 0) continue
    const moved = await moveSeats(tx, actor, { eventId, planId, moves })
    if (!moved.ok) return moved
  }
  if (record.what !== "joins" || !newcomer) return accept(null)
  await peopleGo({ tx, actor, now }, { eventId, ids: gone })
  const removed = await removeParticipants(tx, actor, { eventId, ids: gone, isUndo: true })
  return removed.ok ? accept(null) : removed
}
