import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { EventHead } from "@/lib/core/events/schema"
import { type DraftRefusal, lockDraft } from "@/lib/core/events/store/draft"
import { coverOf, inForce } from "@/lib/core/findings/rules/cover"
import type { Finding } from "@/lib/core/findings/schema"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { waiverEnd } from "@/lib/schedule/conflicts/rules/waiver"
import type { unwaiveInput, WaiverWords, waiveInput } from "@/lib/schedule/conflicts/schema/waiver"
import { findingStream, type JudgedFinding } from "../queries/stream"

export type WaiverRefusal = DraftRefusal | { readonly code: "no_such_finding" } | { readonly code: "waiver_end_passed" }

/** The finding with this key, with those of the other groups if it is the conflict of a slot. */
async function findWithSlot(event: EventHead, findingKey: string, tx: Tx): Promise<readonly JudgedFinding[]> {
  const { findings } = await findingStream(event, tx)
  return (
    findings
      .map((finding) => finding.parts ?? [finding])
      .find((parts) => parts.some(({ key }) => key === findingKey)) ?? []
  )
}

/**
 * 注明理由: waives a finding of any noun with a reason and an end, in the actor's name. For those who run the event.
 * Covers only this finding: any change but the loss of members makes it open again. Refuses `no_such_finding` when it has changed or
 * disappeared, and `waiver_end_passed` when the end is before `now`.
 */
export const waiveFinding = (
  actor: Actor,
  { eventId, findingKey, reason, until: day }: z.output<typeof waiveInput>,
  now: Date,
): Promise<Outcome<null, WaiverRefusal>> =>
  inTransaction(async (tx): Promise<Outcome<null, WaiverRefusal>> => {
    const locked = await lockDraft(tx, actor, eventId, "run")
    if (!locked.ok) return locked
    const { event } = locked.value
    const findings = await findWithSlot(event, findingKey, tx)
    if (findings.length === 0) return refuse({ code: "no_such_finding" })
    if (!inForce({ until: waiverEnd(day, event) }, now)) return refuse({ code: "waiver_end_passed" })
    for (const finding of findings) await writeWaiver(tx, actor, event, finding, { reason, until: day })
    return accept(null)
  })

/** Waives a finding as part of a larger change. The caller has locked the event, which the actor runs. */
export async function writeWaiver(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  finding: Finding,
  { reason, until: day }: WaiverWords,
): Promise<void> {
  const eventId = event.id
  const { findingKey, members } = coverOf(finding)
  const until = waiverEnd(day, event)
  const who = { userId: actorId(actor), userName: actor.name, reason, until, members: [...members] }
  const where = { eventId_findingKey: { eventId, findingKey } }
  await tx.waiver.upsert({ where, create: { eventId, findingKey, ...who, createdAt: clock.now() }, update: who })
  await writeAudit(tx, actor, {
    eventId,
    action: "finding.waive",
    subject: { kind: "finding", id: findingKey, title: event.title },
    after: { reason, until: day },
  })
}

/** Revokes a waiver. */
export const unwaiveFinding = (
  actor: Actor,
  { eventId, findingKey }: z.output<typeof unwaiveInput>,
): Promise<Outcome<null, WaiverRefusal>> =>
  inTransaction(async (tx): Promise<Outcome<null, WaiverRefusal>> => {
    const locked = await lockDraft(tx, actor, eventId, "run")
    if (!locked.ok) return locked
    const { event } = locked.value
    const keys = [findingKey, ...(await findWithSlot(event, findingKey, tx)).map(({ key }) => key)]
    const waivers = await tx.waiver.findMany({ where: { eventId, findingKey: { in: keys } } })
    if (waivers.length === 0) return refuse({ code: "no_such_finding" })
    for (const waiver of waivers) {
      await tx.waiver.delete({ where: { id: waiver.id } })
      await writeAudit(tx, actor, {
        eventId,
        action: "finding.unwaive",
        subject: { kind: "finding", id: waiver.findingKey, title: event.title },
        before: { reason: waiver.reason, by: waiver.userName },
      })
    }
    return accept(null)
  })
