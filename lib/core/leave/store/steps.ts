import { z } from "zod"
import { keepClosed } from "@/lib/core/events/store/keep-closed"
import { mayDecidePresence } from "@/lib/core/presence/policy"
import { checkNoneClosed } from "@/lib/core/presence/queries/closed-since"
import { scopeOf } from "@/lib/core/presence/rules/scope"
import { lockPresence } from "@/lib/core/presence/store/say"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { refuse } from "@/lib/kernel/outcome"
import { applyDecision, checkDecision, LEAVE_STEPS, requestRow } from "./decide"

/** What a step holds of a request as it was before. */
const formerRequest = z.object({
  id: z.string(),
  participationId: z.string(),
  decision: z.enum(["PENDING", "APPROVED", "REFUSED"]),
  decisionNote: z.string(),
  decidedByName: z.string().nullable(),
})

/**
 * A request gets its former decision back, and all else follows as after a new decision. To bring a decision back is to decide, so the
 * rules for that hold. Only in their own step does a user merely enter what somebody else has decided.
 */
export const rowSteps: RowSteps = {
  rules: LEAVE_STEPS,
  of: "event",
  reach: (actor, membership) => (mayDecidePresence(actor, membership) ? "all" : "none"),
  async turn(turning, reverse, [made], origin) {
    const { tx, actor, event } = turning
    const { id, participationId, decision, decisionNote: note, decidedByName } = formerRequest.parse(made?.was)
    const person = await lockPresence(tx, event.id, participationId)
    const row = await requestRow(tx, id)
    if (!person) return refuse({ code: "step_blocked" })
    if (!row) return refuse({ code: "changed_since", id, title: person.person.name })
    if ((row.decision === "APPROVED") !== (decision === "APPROVED")) {
      const open = await checkNoneClosed(tx, [event.id], scopeOf(row), origin.at)
      if (!open.ok) return open
    }
    if (decision !== "PENDING") {
      const decidedBy = origin.byId === actor.id ? (decidedByName ?? "") : ""
      const allowed = await checkDecision(tx, actor, event, row, { decision, note, decidedBy })
      if (!allowed.ok) return allowed
    }
    await keepClosed(tx, event.id)
    return applyDecision(turning, row, { decision, note }, () => reverse())
  },
}
