import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { mayRunEvent } from "@/lib/core/events/policy"
import { inEventAs } from "@/lib/core/events/store/lock"
import { writeSettingsPart } from "@/lib/core/events/store/update"
import type { Actor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { readinessIn } from "../queries/readiness"
import { forgetFindings } from "../queries/stream"
import { signedFor } from "../rules/gates"
import type { closeGateInput, limitsInput } from "../schema/inputs"

/**
 * Closes a gate in the actor's name. Unless it is ready, that takes a reason. Refusals: no_such_meeting, gate_looks_different
 * (also when it is closed already), gate_too_early, gate_has_reds, gate_not_ready, and those of `lockForDay`.
 */
export const closeGate = (
  actor: Actor,
  { eventId, meetingId, gate, seen, reason }: z.output<typeof closeGateInput>,
  at: Date,
) =>
  inEventAs(actor, eventId, mayRunEvent, async (tx, event) => {
    const found = (await readinessIn(event, tx)).gates.find(
      (candidate) => candidate.row.id === meetingId && candidate.gate === gate,
    )
    if (!found) return refuse({ code: "no_such_meeting" })
    if (found.closed || found.seen !== seen) {
      forgetFindings(eventId)
      return refuse({ code: "gate_looks_different" })
    }
    if (at < found.opensAt) return refuse({ code: "gate_too_early", day: dayOf(found.opensAt, event.zone) })
    const count = found.reds.length
    if (count > 0 && reason.length < 2) return refuse({ code: "gate_has_reds", count })
    if (!found.ready && reason.length < 2) return refuse({ code: "gate_not_ready" })
    const signed = {
      ...signedFor(found.reds.map(({ finding }) => finding)),
      startsAt: found.start,
      reason,
      at,
      byName: actor.name,
    }
    await tx.gateClosing.upsert({
      where: { meetingId_gate: { meetingId, gate } },
      create: { ...signed, meetingId, gate },
      update: signed,
    })
    await writeAudit(tx, actor, {
      eventId,
      action: "gate.close",
      subject: { kind: "meeting", id: meetingId, title: found.row.meetings[0]?.title ?? "" },
      after: { gate, count, reason },
    })
    return accept(null)
  })

/** Saves the local figures that checks go by. Refusals: see `lockForDay`. */
export const saveLimits = (actor: Actor, { eventId, limits }: z.output<typeof limitsInput>) =>
  inEventAs(actor, eventId, mayRunEvent, async (tx, event) => {
    await writeSettingsPart(tx, actor, event, "limits", limits)
    return accept(null)
  })
