import { closedOf } from "@/lib/core/events/queries/closed"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { admit } from "@/lib/core/events/store/admit"
import { lockDraft } from "@/lib/core/events/store/draft"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { delayNewMessages } from "@/lib/core/notices/store/outbox"
import { keepNoSteps } from "@/lib/core/undo-steps/store/record"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { beforeCommit, type Tx } from "@/lib/platform/db"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { frozenPlan, latestPublished } from "@/lib/session/itineraries/queries/versions"
import { unpublishedChanges } from "@/lib/workflows/publishing/queries/late-told"
import { checkLocked, returnVersion } from "@/lib/workflows/publishing/store/check"
import { writeProposal } from "@/lib/workflows/publishing/store/propose"
import { publish } from "@/lib/workflows/publishing/store/publish"
import { checkerFor, hasGoneOut, roomObstacle, type SmallMeeting, smallMeetingFor } from "../queries/meeting"
import { differsFromSent } from "../queries/unsent"
import { differsFrom, hasRenamedRoom } from "../rules/unsent"
import { finishNoticeTask } from "./key-tasks"
import { seatAfterLeave } from "./seat-by-rank"

/** `people`: how many were told. `checkerName`: whom it went to first; "" = nobody. `toldAboutId`: of a series, the first date with a message. */
export type Announced = { people: number; checkerName: string; toldAboutId?: string }
export const NOBODY_TOLD: Announced = { people: 0, checkerName: "" }

const checkOpen = async (tx: Tx, { id, title }: EventHead): Promise<Outcome<null>> =>
  (await closedOf(id, tx)).isAdjourned ? refuse({ code: "meeting_closed", title }) : accept(null)

/** Locks a small meeting for those who run it. Refuses one that is closed. */
export async function openMeeting(tx: Tx, actor: UserActor, meetingId: string): Promise<Outcome<SmallMeeting>> {
  const seen = await smallMeetingFor(actor, meetingId, tx)
  if (!seen) return refuse({ code: "no_such_meeting" })
  const locked = await lockDraft(tx, actor, seen.event.id, "run")
  if (!locked.ok) return locked
  // It may have changed while waiting for the lock.
  const small = await smallMeetingFor(actor, meetingId, tx)
  if (!small) return refuse({ code: "no_such_meeting" })
  const open = await checkOpen(tx, small.event)
  return open.ok ? accept(small) : open
}

const withdrawProposals = (tx: Tx, eventId: string): Promise<unknown> =>
  tx.planVersion.updateMany({
    where: { eventId, status: { in: ["PROPOSED", "CHECKED"] } },
    data: { status: "WITHDRAWN" },
  })

/**
 * Publishes a locked meeting as it stands, which tells whom it concerns, or hands that to the checker. Does nothing when it has been
 * done. Writes nothing before it refuses.
 */
async function announce(
  tx: Tx,
  actor: UserActor,
  { event, meeting, bodyId }: SmallMeeting,
  now: Date,
): Promise<Outcome<Announced>> {
  const snapshot = await draftPlan(tx, event)
  const last = await latestPublished(tx, event.id)
  const isCurrent =
    last && !hasRenamedRoom(last.snapshot, snapshot) && !(await differsFromSent(tx, event, last.snapshot, snapshot))
  if (last ? isCurrent : meeting.cancelledAt) {
    await withdrawProposals(tx, event.id)
    return accept(NOBODY_TOLD)
  }
  if (!last && snapshot.meetings[0]?.attend.length === 0) return refuse({ code: "nobody_invited" })
  const obstacle = await roomObstacle(tx, meeting)
  if (obstacle) return refuse({ code: "room_not_secured" })
  const checker = await checkerFor(tx, bodyId, actor.id)
  if (checker === "missing") return refuse({ code: "checker_missing" })
  const waiting = await tx.planVersion.findFirst({
    where: { eventId: event.id, status: "PROPOSED" },
    select: { id: true },
  })
  const proposed = waiting && (await frozenPlan(tx, event.id, waiting.id))
  if (checker) await admit(tx, actor, event.id, [checker.id])
  if (checker && proposed && !differsFrom(proposed, snapshot)) return accept({ people: 0, checkerName: checker.name })
  const lateChangeIds = await unpublishedChanges(tx, event.id, true)
  const proposal = { snapshot, note: "", draftRevision: event.draftRevision, lateChangeIds }
  const { versionId } = await writeProposal(tx, actor, event, proposal, now)
  if (checker) return accept({ people: 0, checkerName: checker.name })
  const { affected } = await publish(tx, actor, event, versionId, now, null)
  await finishNoticeTask(tx, actor, event.id, now)
  return accept({ people: affected, checkerName: "" })
}

/**
 * Passes a change on to those who have had the notice, or to the checker who has it. Where it cannot go out yet, as when the new
 * room waits for approval, the change is kept and the meeting's page says that people have not been told.
 */
async function passOn(tx: Tx, actor: UserActor, meetingId: string, now: Date): Promise<Outcome<Announced>> {
  const opened = await openMeeting(tx, actor, meetingId)
  if (!opened.ok) return opened
  const { event, meeting } = opened.value
  const isOut = await hasGoneOut(event.id, tx)
  if (!isOut || (meeting.endsAt && meeting.endsAt <= now)) return accept(NOBODY_TOLD)
  const announced = await announce(tx, actor, opened.value, now)
  return announced.ok ? announced : accept(NOBODY_TOLD)
}

/** `passOn` for an edit. Its messages wait a little, so that the next edit or an undo replaces them. */
export async function passOnCorrection(
  tx: Tx,
  actor: UserActor,
  { id, eventId }: SmallMeeting["meeting"],
  now: Date,
): Promise<Outcome<Announced>> {
  const announced = await passOn(tx, actor, id, now)
  beforeCommit(tx, async () => {
    await delayNewMessages(tx, eventId, now)
    return accept(null)
  })
  return announced
}

/**
 * `passOn` for a cancellation or its reversal, once the modules' handlers have run, so that it announces what they did.
 * The result is filled in before the commit.
 */
export function passOnLast(tx: Tx, actor: UserActor, meetingId: string, now: Date): Outcome<Announced> {
  const result = { ...NOBODY_TOLD }
  beforeCommit(tx, async () => {
    const announced = await passOn(tx, actor, meetingId, now)
    if (!announced.ok) return announced
    Object.assign(result, announced.value)
    return accept(null)
  })
  return accept(result)
}

/** `sendMeetingNotice` inside the caller's transaction, also just before its commit. */
export async function writeMeetingNotice(
  tx: Tx,
  actor: UserActor,
  meetingId: string,
  now: Date,
): Promise<Outcome<Announced>> {
  const opened = await openMeeting(tx, actor, meetingId)
  if (!opened.ok) return opened
  const { eventId, endsAt } = opened.value.meeting
  if (endsAt && endsAt <= now) return refuse({ code: "meeting_is_over" })
  keepNoSteps(tx)
  const seated = await seatAfterLeave(tx, actor, { eventId, meetingId })
  // New seats have raised the revision of the draft.
  const current = seated.ok ? await openMeeting(tx, actor, meetingId) : seated
  return current.ok ? announce(tx, actor, current.value, now) : current
}

/** 发送通知: sends the notice of a small meeting, or what has changed since. Where a second person checks, it goes to them. */
export const sendMeetingNotice = (
  actor: UserActor,
  { meetingId }: { meetingId: string },
  now: Date,
): Promise<Outcome<Announced>> => ledgerTransaction((tx) => writeMeetingNotice(tx, actor, meetingId, now))

/** 审核通过并发送: the second person sends the notice as it was proposed. */
export const approveMeetingNotice = (
  actor: UserActor,
  { versionId }: { versionId: string },
  now: Date,
): Promise<Outcome<Announced>> =>
  ledgerTransaction(async (tx): Promise<Outcome<Announced>> => {
    const checked = await checkLocked(tx, actor, versionId, now)
    if (!checked.ok) return checked.refusal.code === "already_published" ? accept(NOBODY_TOLD) : checked
    const { event } = checked.value
    if (!isSmallMeeting(event)) return refuse({ code: "no_such_meeting" })
    const open = await checkOpen(tx, event)
    if (!open.ok) return open
    const { affected } = await publish(tx, actor, event, versionId, now, null)
    await finishNoticeTask(tx, actor, event.id, now)
    return accept({ people: affected, checkerName: "" })
  })

/** 退回: the second person hands the notice back with a reason. */
export const returnMeetingNotice = (
  actor: UserActor,
  { versionId, reason }: { versionId: string; reason: string },
  now: Date,
) => returnVersion(actor, versionId, reason, now)
