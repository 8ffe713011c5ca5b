import { writeAudit } from "@/lib/core/audit/store"
import { isArchived } from "@/lib/core/events/queries/closed"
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
  CheckReleaseInput,
  DecideReleaseInput,
  ReleaseRefusal,
  ReturnReleaseInput,
  SubmitReleaseInput,
} from "../schema/release"
import { releaseFormat } from "../schema/release-format"
import { type OpenRelease, openRelease } from "./release-open"

type Step = Promise<Outcome<{ number: number }, ReleaseRefusal>>

/**
 * 送审 of one meeting's seating plan: freezes it under the next number and withdraws an earlier open release. Refusals:
 * release_changed_meanwhile (another revision than the author saw), nobody_seated, no_such_plan and the usual ones.
 */
export const submitRelease = (actor: Actor, input: SubmitReleaseInput, now: Date): Step =>
  inTransaction<Awaited<Step>>(async (tx) => {
    const locked = await lockEvent(tx, actor, input.eventId)
    if (!locked.ok) return locked
    const { event, membership } = locked.value
    if (!maySubmitRelease(actor, membership)) return refuse({ code: "not_allowed" })
    if (await isArchived(event.id, tx)) return refuse({ code: "event_archived" })
    const plan = await tx.seatingPlan.findFirst({ where: { id: input.planId, eventId: event.id } })
    const current = plan && (await seatingNow(tx, event, plan.meetingId))
    if (!current) return refuse({ code: "no_such_plan" })
    if (current.revision !== input.revision) return refuse({ code: "release_changed_meanwhile", people: 0 })
    if (current.snapshot.seats.length === 0) return refuse({ code: "nobody_seated" })
    const admitted = await admitChecker(tx, actor, event.id, input.checkerId)
    if (!admitted.ok) return admitted
    await tx.seatingRelease.updateMany({
      where: { planId: input.planId, status: { in: ["SUBMITTED", "CHECKED"] } },
      data: { status: "WITHDRAWN" },
    })
    const last = await tx.seatingRelease.aggregate({ where: { planId: input.planId }, _max: { number: true } })
    const number = (last._max.number ?? 0) + 1
    const release = await tx.seatingRelease.create({
      data: {
        planId: input.planId,
        number,
        planRevision: input.revision,
        note: input.note,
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
      after: { number, note: input.note, seats: current.snapshot.seats.length },
    })
    return accept({ number })
  })

/** The number of people whose seat differs from the frozen plan; 0 without comparing when the plan was not changed. */
async function drift(tx: Tx, { event, release, meetingId }: OpenRelease): Promise<number> {
  const current = await seatingNow(tx, event, meetingId)
  return current ? seatDifferences(releaseFormat.open(release.snapshot), current.snapshot).length : 0
}

type StepInput = {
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
  { releaseId, kind, anyway, data, told }: StepInput,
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

const step = (actor: Actor, input: StepInput): Step =>
  inTransaction<Awaited<Step>>(async (tx) => {
    const done = await stepIn(tx, actor, input)
    return done.ok ? accept({ number: done.value.release.number }) : done
  })

/**
 * 核对 by another person, who has compared the seats with the intended ones. Refuses `release_changed_meanwhile`, with
 * the number of people, while the plan differs from the submitted one, unless `anyway`. Other refusals:
 * cannot_check_own, already_decided.
 */
export const checkRelease = (actor: Actor, input: CheckReleaseInput, now: Date): Step =>
  step(actor, {
    releaseId: input.releaseId,
    kind: "check",
    anyway: input.anyway,
    data: { status: "CHECKED", checkerId: actorId(actor), checkerName: actor.name, checkedAt: now },
    told: { read: input.read, anyway: input.anyway },
  })

/**
 * 批准: allows printing as final, in the caller's transaction, which publishes the seats (lib/workflows/publishing/store/release.ts).
 * Never by the author. Refusals as for checking, and release_not_checked.
 */
export const approveSeats = (
  tx: Tx,
  actor: Actor,
  { releaseId, anyway }: DecideReleaseInput,
  now: Date,
): Promise<Outcome<OpenRelease, ReleaseRefusal>> => {
  const data = { status: "APPROVED", approverId: actorId(actor), approverName: actor.name, approvedAt: now } as const
  return stepIn(tx, actor, { releaseId, kind: "approve", anyway, data, told: { anyway } })
}

/** 退回: returns the release to its author with a reason, until it is approved. */
export const returnRelease = (actor: Actor, input: ReturnReleaseInput, now: Date): Step =>
  step(actor, {
    releaseId: input.releaseId,
    kind: "return",
    anyway: true,
    data: {
      status: "RETURNED",
      returnReason: input.reason,
      checkerId: actorId(actor),
      checkerName: actor.name,
      checkedAt: now,
    },
    told: { reason: input.reason },
  })

/** 撤回 by the author, until it is approved. */
export const withdrawRelease = (actor: Actor, releaseId: string): Step =>
  step(actor, { releaseId, kind: "withdraw", anyway: true, data: { status: "WITHDRAWN" }, told: {} })
