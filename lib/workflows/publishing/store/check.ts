import { writeAudit } from "@/lib/core/audit/store"
import { authorsOf, mayCheckVersion, mayRunEvent } from "@/lib/core/events/policy"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { decideStep, type FlowRefusal } from "@/lib/session/itineraries/rules/flow"
import { isAuthorOf, type LockedVersion, lockVersion, type VersionRefusal } from "./lock"

export type StepRefusal = VersionRefusal | FlowRefusal

/** 审核通过 by a checker or another organiser. The author is refused (`own_proposal`). */
export const checkVersion = (
  actor: Actor,
  versionId: string,
  now: Date,
): Promise<Outcome<{ eventId: string }, StepRefusal>> =>
  inTransaction(async (tx) => {
    const checked = await checkLocked(tx, actor, versionId, now)
    return checked.ok ? accept({ eventId: checked.value.event.id }) : checked
  })

/** checkVersion in the caller's transaction; leaves the event locked. */
export async function checkLocked(
  tx: Tx,
  actor: Actor,
  versionId: string,
  now: Date,
): Promise<Outcome<LockedVersion, StepRefusal>> {
  const locked = await lockVersion(tx, actor, versionId)
  if (!locked.ok) return locked
  const { event, membership, version } = locked.value
  // Its author is told why not; to others without the right, the state of the proposal is not revealed.
  const own = isAuthorOf(actor, version)
  if (!own && !mayCheckVersion(actor, membership, authorsOf(version))) return refuse({ code: "not_allowed" })
  const step = decideStep(version, "check", actorId(actor))
  if (!step.ok) return step
  if (own) return refuse({ code: "own_proposal" })
  const data = { status: "CHECKED" as const, checkerId: actorId(actor), checkerName: actor.name, checkedAt: now }
  await tx.planVersion.update({ where: { id: versionId }, data, select: { id: true } })
  const subject = { kind: "version", id: versionId, title: event.title }
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "version.check",
    subject,
    before: { status: version.status },
  })
  return locked
}

/** 退回: returns a version to its author with a reason, until it is published. */
export const returnVersion = (
  actor: Actor,
  versionId: string,
  reason: string,
  now: Date,
): Promise<Outcome<{ eventId: string }, StepRefusal>> =>
  inTransaction(async (tx) => {
    const locked = await lockVersion(tx, actor, versionId)
    if (!locked.ok) return locked
    const { event, membership, version } = locked.value
    // Its author is told why not; to others without the right, the state of the proposal is not revealed.
    const own = isAuthorOf(actor, version)
    if (!own && !mayCheckVersion(actor, membership, authorsOf(version))) return refuse({ code: "not_allowed" })
    const step = decideStep(version, "return", actorId(actor))
    if (!step.ok) return step
    if (own) return refuse({ code: "own_proposal" })
    const data = {
      status: "RETURNED" as const,
      returnReason: reason,
      checkerId: actorId(actor),
      checkerName: actor.name,
      checkedAt: now,
    }
    await tx.planVersion.update({ where: { id: versionId }, data, select: { id: true } })
    const subject = { kind: "version", id: versionId, title: event.title }
    await writeAudit(tx, actor, { eventId: event.id, action: "version.return", subject, after: { reason } })
    return accept({ eventId: event.id })
  })

/** 撤回: organisers withdraw a proposal before it is published. */
export const withdrawVersion = (actor: Actor, versionId: string): Promise<Outcome<{ eventId: string }, StepRefusal>> =>
  inTransaction(async (tx) => {
    const locked = await lockVersion(tx, actor, versionId)
    if (!locked.ok) return locked
    const { event, membership, version } = locked.value
    if (!mayRunEvent(actor, membership)) return refuse({ code: "not_allowed" })
    const step = decideStep(version, "withdraw", actorId(actor))
    if (!step.ok) return step
    await tx.planVersion.update({ where: { id: versionId }, data: { status: "WITHDRAWN" }, select: { id: true } })
    const subject = { kind: "version", id: versionId, title: event.title }
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "version.withdraw",
      subject,
      before: { status: version.status },
    })
    return accept({ eventId: event.id })
  })
