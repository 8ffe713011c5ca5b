import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { closedOf } from "@/lib/core/events/queries/closed"
import { openDraft } from "@/lib/core/events/store/draft"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { reopenRequest } from "@/lib/core/leave/store/reopen"
import { askAboutAddressees } from "@/lib/core/notices/store/ask-addressees"
import { collectAddressees } from "@/lib/core/notices/store/tell-people"
import { patchParticipant } from "@/lib/core/people/store/edit"
import { setRanks } from "@/lib/core/people/store/ranks"
import { removeParticipants } from "@/lib/core/people/store/remove"
import { ABOUT_RETURN } from "@/lib/core/presence/rules/remarks"
import { endPresence, forgetReturnedLeave, lockPresence, restoreYes, supposeBack } from "@/lib/core/presence/store/say"
import { keepNoSteps } from "@/lib/core/undo-steps/store/record"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { beforeCommit, type Tx } from "@/lib/platform/db"
import { askAs, askFirst } from "@/lib/platform/editing"
import { moveSeats } from "@/lib/seating/store/move"
import { unpublishedChanges } from "@/lib/workflows/publishing/queries/late-told"
import { watchArrangements } from "@/lib/workflows/publishing/store/watch-arrangements"
import { loadCovers } from "../queries/covers"
import { stateOf } from "../queries/work-out"
import { newcomersOf } from "../rules/before"
import { isOver } from "../rules/covers"
import { movesBack } from "../rules/seat-lines"
import { type Answered, type ChangeRecord, recordFormat } from "../schema/record"
import { undoAnswers } from "./answers"
import { endCovers } from "./covers"
import { movePlacesBack } from "./undo-places"
import { restoreDays } from "./write-days"

const say = wordsOf("lateChange")

/** `needsReview`: its correction, or another change that was submitted with it, is still to be published. */
type Undone = { eventId: string; needsReview: boolean }

/**
 * Takes a late change back: everybody sits and comes as before, and each noun takes back its answer. Refuses when somebody has been
 * seated elsewhere since, so that nobody's later work is lost. A submitted version that has the change is withdrawn.
 * The user is asked first, and sees who is told. Only inside `editPlan`.
 */
export const undoChange = (
  actor: UserActor,
  { eventId, changeId }: { eventId: string; changeId: string },
  now: Date,
): Promise<Outcome<Undone>> =>
  ledgerTransaction<Undone, Refusal>(async (tx) => {
    const opened = await openDraft(tx, actor, eventId, "run")
    if (!opened.ok) return opened
    const { event } = opened.value
    keepNoSteps(tx)
    const change = await tx.lateChange.findFirst({ where: { id: changeId, eventId } })
    if (!change) return refuse({ code: "no_such_change" })
    if (change.undoneAt) return refuse({ code: "undone_already" })
    const addressees = collectAddressees(tx)
    askAs(tx, "undo")
    askFirst(tx, [{ title: say((t) => t("record.undo")), lines: [say((t) => t("record.undoAsk"))] }])
    const record = recordFormat.open(change.record)
    if (record.what === "return") return refuse({ code: "no_such_change" })
    const open = await withoutClosedPlans(tx, eventId, record)
    const carrying = { eventId, lateChangeIds: { has: changeId } }
    const published = (await tx.planVersion.count({ where: { ...carrying, status: "PUBLISHED" } })) > 0
    const writing = { tx, actor, event, now }
    const differences = await watchArrangements(writing)
    const undo = await undoAnswers(writing, record)
    if (!undo.ok) return undo
    const roles = await takeCoversBack(writing, changeId)
    undo.value.answers = [
      ...roles.answers,
      ...undo.value.answers.filter(({ by }) => !roles.answers.some((own) => own.by === by)),
    ]
    undo.value.told.unshift(...roles.told)
    // The end of leave tells its own differences.
    if (record.presenceId) undo.value.told.push(...(await differences()))
    const places = open.places.map((line) => ({ ...line, was: (!published && line.drafted) || line.was }))
    const moved = await movePlacesBack(tx, actor, eventId, { ...open, places }, change.before)
    if (!moved.ok) return moved
    const days = await restoreDays(writing, record.days)
    if (!days.ok) return days
    undo.value.answers.unshift(...days.value)
    if (record.presenceId) await forgetReturnedLeave(tx, eventId, record.presenceId, now)
    const isToldLater = published && undo.value.told.some(({ about }) => about === ABOUT_RETURN)
    if (record.wasRequest && record.presenceId)
      await reopenRequest(tx, actor, event, { id: record.presenceId, isToldLater }, now)
    const restore = () => putBack(tx, actor, eventId, open, now)
    // Nobody on leave can be given a seat, and this person had one in spite of their leave.
    const back = await (record.standingLeaveId === null ? restore() : supposeBack(tx, record.subject.id, now, restore))
    if (!back.ok) return back
    const ranks = new Map(record.ranks.map(({ participationId, rank }) => [participationId, rank]))
    const ranked = await setRanks(tx, actor, opened.value, ranks)
    if (!ranked.ok) return ranked
    if (!record.presenceId) undo.value.told.push(...(await differences()))
    await tx.lateChange.update({
      where: { id: changeId },
      data: { undoneAt: now, undoneByName: actor.name, record: recordFormat.freeze({ ...record, undo: undo.value }) },
    })
    await writeAudit(tx, actor, {
      eventId,
      action: "change.undo",
      subject: { kind: "change", id: changeId, title: change.subjectName },
    })
    const withdrawn = await tx.planVersion.updateMany({
      where: { ...carrying, status: { in: ["PROPOSED", "CHECKED"] } },
      data: { status: "WITHDRAWN" },
    })
    beforeCommit(tx, async () => {
      askAboutAddressees(tx, addressees)
      return accept(null)
    })
    const needsReview = published || (withdrawn.count > 0 && (await unpublishedChanges(tx, eventId)).length > 0)
    return accept({ eventId, needsReview })
  })

/** What is over stays with whoever did it. */
async function takeCoversBack(writing: Writing, changeId: string): Promise<Answered> {
  const covers = await loadCovers(writing.tx, { eventId: writing.event.id, changeId })
  if (covers.length === 0) return { answers: [], told: [] }
  const { state } = await stateOf(writing.event, writing.tx)
  return endCovers(
    writing,
    covers.filter((cover) => !isOver(cover, state, writing.now)),
    state,
  )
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
  const gone = newcomersOf(record)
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
  if (person && receipt) await restoreYes(tx, receipt)
  for (const { planId, cards } of seats) {
    // A return from leave has seated the person again, and may have moved their neighbours back.
    const rows = await tx.seatAssignment.findMany({
      where: { planId },
      select: { participationId: true, seatId: true },
    })
    const current = new Map(rows.map(({ participationId, seatId }) => [participationId, seatId]))
    const moves = movesBack(cards, current, subject.id, gone)
    if (moves.length === 0) continue
    const moved = await moveSeats(tx, actor, { eventId, planId, moves })
    if (!moved.ok) return moved
  }
  if (record.what !== "joins" || !newcomer) return accept(null)
  const removed = await removeParticipants(tx, actor, { eventId, ids: gone, isUndo: true })
  return removed.ok ? accept(null) : removed
}
