import { writeAudit } from "@/lib/core/audit/store"
import { mayRunEvent } from "@/lib/core/events/policy"
import { closedOf } from "@/lib/core/events/queries/closed"
import type { EventHead } from "@/lib/core/events/schema"
import { followPublished } from "@/lib/core/meetings/store/published-holds"
import { checkReplyDeadline, type DeadlineRefusal } from "@/lib/core/notices/rules/reply-deadline"
import { publishedNews } from "@/lib/core/webhooks/rules/published"
import { recordWebhooks } from "@/lib/core/webhooks/store/record"
import { type Actor, actorId, linkActorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { beforeCommit, inTransaction, type Tx } from "@/lib/platform/db"
import { frozenPlan, latestPublished } from "@/lib/session/itineraries/queries/versions"
import { closedChangedBy } from "@/lib/session/itineraries/rules/closed"
import { diffSnapshots } from "@/lib/session/itineraries/rules/diff"
import { decideStep } from "@/lib/session/itineraries/rules/flow"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { followMeetingChanges } from "@/lib/session/shifts/store/write"
import { publishCardMoves } from "@/lib/session/tasks/store/card-tasks"
import { watchTasks } from "@/lib/session/tasks/store/tell"
import { addresseesOf, remarksOf, withoutMakers } from "../queries/addressees"
import { withTold } from "../queries/late-told"
import { touchesSoon } from "../rules/addressees"
import { withoutParticipants } from "../rules/limited"
import { announceVersion } from "./announce"
import { followVersion } from "./at-once"
import { saveUntoldBeforeLeave } from "./before-leave"
import { raiseTasksForMovedCards } from "./card-tasks"
import { attempt } from "./carry-out"
import { checkLocked, type StepRefusal } from "./check"
import { followCalendars } from "./follow-calendars"
import { lockVersion } from "./lock"
import { followDelegations } from "./regrouped"
import { tellStaff } from "./tell-staff"
import { askToTellSpeakers, tellRemoved } from "./unlisted"

export type Published = { eventId: string; number: number; affected: number; mails: number }

/**
 * 发布: publishes a checked version exactly as it was frozen, under the next number. Writes in one transaction: the
 * version, a notice to everybody affected (for the first version: to all), their waiting messages, and the audit row.
 * When two versions are published at once, one is refused; numbers have
 * no gaps.
 */
export const publishVersion = (
  actor: Actor,
  versionId: string,
  now: Date,
  answerBy: Date | null = null,
): Promise<Outcome<Published, StepRefusal | DeadlineRefusal>> =>
  inTransaction(async (tx): Promise<Outcome<Published, StepRefusal | DeadlineRefusal>> => {
    const locked = await lockVersion(tx, actor, versionId)
    if (!locked.ok) return locked
    const { event, membership, version } = locked.value
    if (!mayRunEvent(actor, membership)) return refuse({ code: "not_allowed" })
    const wrongDeadline = checkReplyDeadline(answerBy, now, event)
    if (wrongDeadline) return refuse(wrongDeadline)
    const step = decideStep(version, "publish", actorId(actor))
    return step.ok ? accept(await publish(tx, actor, event, versionId, now, answerBy)) : step
  })

/**
 * 核对无误，发布: somebody else than its author checks an urgent version and publishes it with the same press. Refuses
 * `not_urgent` for others, which are published by those who run the event.
 */
export const confirmUrgent = (
  actor: Actor,
  versionId: string,
  now: Date,
): Promise<Outcome<Published, StepRefusal | { readonly code: "not_urgent" }>> =>
  inTransaction<Outcome<Published, StepRefusal | { readonly code: "not_urgent" }>>(async (tx) => {
    const checked = await checkLocked(tx, actor, versionId, now)
    if (!checked.ok) return checked
    const { event, version } = checked.value
    return version.urgent
      ? accept(await publish(tx, actor, event, versionId, now, null))
      : refuse({ code: "not_urgent" })
  })

/** Publishes a version that may be published, in a transaction that has locked its event. `checkClosed` may refuse that transaction. */
export async function publish(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  versionId: string,
  now: Date,
  answerBy: Date | null,
  /** Places that have a new holder, who gets a first notice. */
  newcomerIds: readonly string[] = [],
): Promise<Published> {
  const last = await latestPublished(tx, event.id)
  const number = (last?.number ?? 0) + 1
  const plan = await frozenPlan(tx, event.id, versionId)
  if (!plan) throw new Error(`Version ${versionId} is published without a plan.`)
  const writing = { tx, actor, event, now }
  const following = last ? await followDelegations(writing, versionId, last.snapshot, plan) : []
  const known = last && { ...last, snapshot: withoutParticipants(last.snapshot, newcomerIds) }
  const version = await tx.planVersion.findUniqueOrThrow({ where: { id: versionId }, omit: { snapshot: true } })
  const plans = { before: known?.snapshot ?? null, after: plan }
  const lines = await remarksOf(writing, { ...plans, changeIds: version.lateChangeIds, following })
  const tasks = await watchTasks(writing, { followsFinished: true })
  const data = { status: "PUBLISHED" as const, number, publisherId: actorId(actor), publishedAt: now }
  await tx.planVersion.update({ where: { id: versionId }, data, select: { id: true } })
  await followPublished(tx, event.id)
  const step = { ...plans, changes: withTold(diffSnapshots(plans.before, plan), lines) }
  const addressees = await addresseesOf(writing, step)
  const urgent = version.urgent && touchesSoon(step, version.meetingIds, now)
  // A link that hands its own place over was the unit's. The new holder knows nothing yet.
  const formerLinks = newcomerIds.map(linkActorId)
  const madeBy = last ? [version.authorId, actorId(actor)].filter((id) => !formerLinks.includes(id)) : []
  const publishing = { ...step, versionId, number, answerBy, urgent, addressees, lines, madeBy }
  const listedCount = (await withoutMakers(writing, addressees.keys(), madeBy)).size
  if (last) await saveUntoldBeforeLeave(writing, last.snapshot, plan, number)
  const listedMails = addressees.size === 0 ? 0 : await announceVersion(writing, publishing)
  const removedMails = last ? await tellRemoved(writing, last.snapshot, plan) : 0
  const affected = listedCount + removedMails
  const mails = listedMails + removedMails
  // A late change has named them in its preview.
  if (last && !(version.urgent && version.lateChangeIds.length > 0)) askToTellSpeakers(writing, last.snapshot, plan)
  await followCalendars(writing, { before: last?.snapshot ?? null, after: plan }, newcomerIds)
  if (last) beforeCommit(tx, () => checkClosed(tx, plan, last.snapshot))
  await followVersion(writing, plan, last?.snapshot)
  await tasks.tell()
  await followMeetingChanges(writing)
  if (last) await tellStaff(writing, last, plan, { versionId, madeBy, urgentBy: urgent ? actor.name : undefined })
  if (last) await raiseTasksForMovedCards(writing, last.snapshot, plan, version.lateChangeIds)
  if (last) await attempt(tx, () => publishCardMoves(writing, plan))
  await recordWebhooks(tx, publishedNews(event.id, number, last?.snapshot ?? null, plan), now)
  const subject = { kind: "version", id: versionId, title: event.title }
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "version.publish",
    subject,
    after: { number, affected, ...(version.checkedAt === null && { unchecked: true }) },
  })
  return { eventId: event.id, number, affected, mails }
}

/** Refuses a version that was proposed before a meeting closed, and would change that meeting. */
async function checkClosed(tx: Tx, plan: PlanSnapshot, published: PlanSnapshot): Promise<Outcome<null>> {
  const changed = closedChangedBy(plan, published, (await closedOf(plan.event.id, tx)).closedIds)
  return changed ? refuse({ code: "version_changes_closed", title: changed.title }) : accept(null)
}
