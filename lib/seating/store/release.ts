import { writeAudit } from "@/lib/core/audit/store"
import { admitChecker } from "@/lib/core/events/store/checker"
import { lockEvent } from "@/lib/core/events/store/lock"
import type { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { maySubmitRelease } from "../policy"
import { seatingNow } from "../queries/release"
import { seatDifferences } from "../rules/release/difference"
import type {
  CheckReleaseAsk,
  DecideReleaseAsk,
  ReleaseRefusal,
  ReturnReleaseAsk,
  SubmitReleaseAsk,
} from "../schema/release"
import { releaseFormat } from "../schema/release-format"
import { archived, type OpenRelease, openRelease } from "./release-open"

type Step = Promise<Outcome<{ number: number }, ReleaseRefusal>>

/**
 * 送审 of one meeting's seating plan: freezes it under the next number and withdraws an earlier open release. Refusals:
 * release_changed_meanwhile (another revision than the author saw), nobody_seated, no_such_plan and the usual ones.
 */
export const submitRelease = (actor: Actor, ask: SubmitReleaseAsk, now: Date): Step =>
  inTransaction<Awaited<Step>>(async (tx) => {
    const locked = await lockEvent(tx, actor, ask.eventId)
    if (!locked.ok) return locked
    const { event, membership } = locked.value
    if (!maySubmitRelease(actor, membership)) return refuse({ code: "not_allowed" })
    if (await archived(tx, event.id)) return refuse({ code: "event_archived" })
    const plan = await tx.seatingPlan.findFirst({ where: { id: ask.planId, eventId: event.id } })
    const current = plan && (await seatingNow(tx, event, plan.meetingId))
    if (!current) return refuse({ code: "no_such_plan" })
    if (current.revision !== ask.revision) return refuse({ code: "release_changed_meanwhile", people: 0 })
    if (current.snapshot.seats.length === 0) return refuse({ code: "nobody_seated" })
    const admitted = await admitChecker(tx, actor, event.id, ask.checkerId)
    if (!admitted.ok) return admitted
    await tx.seatingRelease.updateMany({
      where: { planId: ask.planId, status: { in: ["SUBMITTED", "CHECKED"] } },
      data: { status: "WITHDRAWN" },
    })
    const last = await tx.seatingRelease.aggregate({ where: { planId: ask.planId }, _max: { number: true } })
    const number = (last._max.number ?? 0) + 1
    const release = await tx.seatingRelease.create({
      data: {
        planId: ask.planId,
        number,
        planRevision: ask.revision,
        note: ask.note,
        authorId: actorId(actor),
        authorName: actor.name,
        submittedAt: now,
        snapshot: releaseFormat.freeze(current.snapshot) satisfies Prisma.InputJsonValue,
      },
      select: { id: true },
    })
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "release.submit",
      subject: { kind: "release", id: release.id, title: current.snapshot.meeting.title },
      after: { number, note: ask.note, seats: current.snapshot.seats.length },
    })
    return accept({ number })
  })

/** The number of people whose seat differs from the frozen plan; 0 without comparing when the plan was not changed. */
async function drift(tx: Tx, { event, release, meetingId }: OpenRelease): Promise<number> {
  const current = await seatingNow(tx, event, meetingId)
  return current ? seatDifferences(releaseFormat.open(release.snapshot), current.snapshot).length : 0
}

type StepAsk = {
  releaseId: string
  kind: "check" | "approve" | "return" | "withdraw"
  anyway: boolean
  data: Prisma.SeatingReleaseUpdateInput
  told: Prisma.InputJsonObject
}

/** Runs one step of a release: opens it under the lock, decides, and writes it with one audit row. */
async function stepIn(
  tx: Tx,
  actor: Actor,
  { releaseId, kind, anyway, data, told }: StepAsk,
): Promise<Outcome<OpenRelease, ReleaseRefusal>> {
  const opened = await openRelease(tx, actor, releaseId, kind)
  if (!opened.ok) return opened
  const { event, release, title } = opened.value
  const forward = kind === "check" || kind === "approve"
  const people = forward && !anyway ? await drift(tx, opened.value) : 0
  if (people > 0) return refuse({ code: "release_changed_meanwhile", people })
  await tx.seatingRelease.update({ where: { id: releaseId }, data, select: { id: true } })
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: `release.${kind}`,
    subject: { kind: "release", id: releaseId, title },
    before: { status: release.status },
    after: { number: release.number, ...told },
  })
  return opened
}

const step = (actor: Actor, ask: StepAsk): Step =>
  inTransaction<Awaited<Step>>(async (tx) => {
    const done = await stepIn(tx, actor, ask)
    return done.ok ? accept({ number: done.value.release.number }) : done
  })

/**
 * 核对 by another person, who has compared the seats with the intended ones. Refuses `release_changed_meanwhile`, with
 * the number of people, while the plan differs from the submitted one, unless `anyway`. Other refusals:
 * cannot_check_own, already_decided.
 */
export const checkRelease = (actor: Actor, ask: CheckReleaseAsk, now: Date): Step =>
  step(actor, {
    releaseId: ask.releaseId,
    kind: "check",
    anyway: ask.anyway,
    data: { status: "CHECKED", checkerId: actorId(actor), checkerName: actor.name, checkedAt: now },
    told: { read: ask.read, anyway: ask.anyway },
  })

/**
 * 批准: allows printing as final, in the caller's transaction, which publishes the seats (lib/workflows/publishing/store/release.ts).
 * Never by the author. Refusals as for checking, and release_not_checked.
 */
export const approveSeats = (
  tx: Tx,
  actor: Actor,
  { releaseId, anyway }: DecideReleaseAsk,
  now: Date,
): Promise<Outcome<OpenRelease, ReleaseRefusal>> => {
  const data = { status: "APPROVED", approverId: actorId(actor), approverName: actor.name, approvedAt: now } as const
  return stepIn(tx, actor, { releaseId, kind: "approve", anyway, data, told: { anyway } })
}

/** 退回: returns the release to its author with a reason, until it is approved. */
export const returnRelease = (actor: Actor, ask: ReturnReleaseAsk, now: Date): Step =>
  step(actor, {
    releaseId: ask.releaseId,
    kind: "return",
    anyway: true,
    data: {
      status: "RETURNED",
      returnReason: ask.reason,
      checkerId: actorId(actor),
      checkerName: actor.name,
      checkedAt: now,
    },
    told: { reason: ask.reason },
  })

/** 撤回 by the author, until it is approved. */
export const withdrawRelease = (actor: Actor, releaseId: string): Step =>
  step(actor, { releaseId, kind: "withdraw", anyway: true, data: { status: "WITHDRAWN" }, told: {} })
