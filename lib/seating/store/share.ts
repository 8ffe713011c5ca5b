import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { inTransaction } from "@/lib/platform/db"
import { seatsKept } from "../rules/new-layout"
import type { PlanInput, ShareHallInput } from "../schema"
import type { SeatingRefusal } from "../schema/refusals"
import { type Followed, follow } from "./carry-over"
import { openPlan, openSourcePlan } from "./open"
import { planData } from "./write"
import { writeLayout } from "./write-layout"

/**
 * 台下共用: makes the hall seats of this plan follow another meeting's plan in the same hall. The layout is shared too, but not the seats on the stage.
 *
 * People who take part in both have the same seat (rules/shared-hall.ts). Refusals: no_such_event, not_allowed,
 * no_such_plan, plan_of_other_hall, base_shares_itself (that plan follows a third one), plan_is_shared (others follow
 * this one).
 */
export const shareHall = (actor: Actor, input: ShareHallInput): Promise<Outcome<Followed, SeatingRefusal>> =>
  inTransaction<Outcome<Followed, SeatingRefusal>>(async (tx) => {
    const opened = await openPlan(tx, actor, input)
    if (!opened.ok) return opened
    const base = await openSourcePlan(tx, actor, { eventId: input.eventId, planId: input.fromPlanId })
    if (!base.ok) return base
    const { plan, subject, event, situation } = opened.value
    const { title } = base.value.subject
    if (base.value.plan.id === plan.id) return refuse({ code: "no_such_plan" })
    if (base.value.plan.hallId !== plan.hallId) return refuse({ code: "plan_of_other_hall", title })
    if (base.value.plan.hallFrom) return refuse({ code: "base_shares_itself", title })
    const follower = await tx.seatingPlan.findFirst({
      where: { hallFromId: plan.id },
      select: { meeting: { select: { title: true } } },
    })
    if (follower) return refuse({ code: "plan_is_shared", title: follower.meeting.title })
    await tx.seatingPlan.update({
      where: { id: plan.id },
      data: { hallFromId: base.value.plan.id, ...planData({ ...plan, away: [] }, plan.settings, plan) },
    })
    if (!isSame(plan.layout, base.value.plan.layout)) {
      const kept = seatsKept(opened.value.hall.geometry, base.value.hall.geometry)
      await tx.seatAssignment.deleteMany({ where: { planId: plan.id, seatId: { notIn: [...kept] } } })
      await writeLayout(tx, plan, base.value.plan.layout)
    }
    const before = { from: plan.hallFrom?.title ?? null }
    await writeAudit(tx, actor, { eventId: event.id, action: "seating.share", subject, before, after: { from: title } })
    return accept(await follow(tx, actor, event.id, situation.meeting.id, []))
  })

/** Stops sharing. Everybody keeps their current seat. Refusals: no_such_event, not_allowed, no_such_plan. */
export const unshareHall = (actor: Actor, input: PlanInput): Promise<Outcome<null, SeatingRefusal>> =>
  inTransaction<Outcome<null, SeatingRefusal>>(async (tx) => {
    const opened = await openPlan(tx, actor, input)
    if (!opened.ok) return opened
    const { plan, subject, event } = opened.value
    await tx.seatingPlan.update({
      where: { id: plan.id },
      data: { hallFromId: null, ...planData({ ...plan, away: [] }, plan.settings, plan) },
    })
    const before = { from: plan.hallFrom?.title ?? null }
    await writeAudit(tx, actor, { eventId: event.id, action: "seating.unshare", subject, before })
    return accept(null)
  })
