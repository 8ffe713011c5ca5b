import type { z } from "zod"
import { requestsOfOrigin } from "@/lib/cars/cars/queries/requests"
import { maySeeEvent } from "@/lib/core/events/policy"
import { admit } from "@/lib/core/events/store/admit"
import { checkOwnApproval } from "@/lib/core/office/queries/own-approval"
import type { UserActor } from "@/lib/kernel/actor"
import { type Locale, localeOf } from "@/lib/kernel/locale"
import { MOST_FEN } from "@/lib/kernel/money"
import { officeLocale } from "@/lib/kernel/office-profile"
import { checkGaps } from "@/lib/kernel/official/gaps"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { blocksPublishing } from "@/lib/kernel/severity"
import { dayOf, instantOf } from "@/lib/kernel/zoned"
import { writeStatement } from "@/lib/logistics/costs/store/statement"
import { APPROVER_ROLES } from "../policy"
import { visitFindings } from "../queries/visit"
import { visitGaps } from "../queries/words"
import { approvedScope, outgrewApproval, visitMark } from "../rules/approval"
import { RIDE_ORIGIN } from "../schema"
import type { askApprovalInput, decideVisitInput, paperApprovalInput, settleVisitInput } from "../schema/inputs"
import { inVisit, type OpenVisit } from "./open"

/** Refuses a visit without visitors, and one that breaks a rule for which nobody has signed a reason. */
async function keepsRules({ tx, event, visit, now }: OpenVisit): Promise<Outcome<null>> {
  if (visit.visitors.length === 0) return refuse({ code: "visit_without_visitors" })
  if (approvedScope(visit).officeFen > MOST_FEN) return refuse({ code: "cost_too_large" })
  const findings = await visitFindings(event, visit, now, tx)
  const broken = findings.find((finding) => blocksPublishing(finding) && !finding.waived)
  return broken ? refuse({ code: "visit_breaks_rule", kind: broken.code }) : accept(null)
}

/** 送审: puts the visit on the approver's list. Nobody approves their own. Refusals: those of the rules, no_such_account. */
export const askApproval = (actor: UserActor, { eventId, approverId }: z.output<typeof askApprovalInput>, now: Date) =>
  inVisit(actor, eventId, now, async (open) => {
    const { tx, visit, audit } = open
    if (visit.state === "approved" && !outgrewApproval(visit)) return refuse({ code: "changed_meanwhile" })
    const sound = await keepsRules(open)
    if (!sound.ok) return sound
    const approver = await tx.user.findFirst({
      where: { id: { equals: approverId, not: actor.id }, disabledAt: null, role: { in: [...APPROVER_ROLES] } },
    })
    if (!approver) return refuse({ code: "no_such_account", input: "approverId" })
    const names = { approverName: approver.displayName, askedByName: actor.name }
    const data = {
      ...names,
      state: "asked",
      approverId,
      opinion: "",
      decidedAt: null,
      enteredByName: "",
      selfApproved: false,
    }
    await tx.visitApproval.upsert({ where: { eventId }, create: { ...data, eventId }, update: data })
    await admit(tx, actor, eventId, [approverId])
    return accept(await audit("visit.propose", { after: { approvedBy: approver.displayName } }))
  })

/** The approver who was asked approves the visit as they saw it, or sends it back. Refusals: visit_not_asked, costs_changed. */
export const decideVisit = (actor: UserActor, input: z.output<typeof decideVisitInput>, now: Date) =>
  inVisit(
    actor,
    input.eventId,
    now,
    async (open) => {
      const { tx, visit, audit } = open
      const { eventId, approve, opinion } = input
      if ((await tx.visitApproval.count({ where: { eventId, state: "asked", approverId: actor.id } })) === 0)
        return refuse({ code: "visit_not_asked" })
      if (approve && visitMark(visit) !== input.seen) return refuse({ code: "costs_changed" })
      const sound = approve ? await keepsRules(open) : accept(null)
      if (!sound.ok) return sound
      const decision = approve ? { state: "approved", ...approvedScope(visit) } : { state: "returned" }
      await tx.visitApproval.update({ where: { eventId }, data: { ...decision, opinion, decidedAt: now } })
      return accept(await audit(approve ? "visit.approve" : "visit.decline", { after: { reason: opinion } }))
    },
    { may: maySeeEvent },
  )

/** Enters an approval that a leader has signed on the printed form. Refusals: those of the rules, costs_changed, time_in_future, own_approval. */
export const enterPaperApproval = (actor: UserActor, input: z.output<typeof paperApprovalInput>, now: Date) =>
  inVisit(actor, input.eventId, now, async (open) => {
    const { tx, event, visit, audit } = open
    const { eventId, approverName, opinion, decidedOn } = input
    if (visitMark(visit) !== input.seen) return refuse({ code: "costs_changed" })
    if (decidedOn > dayOf(now, event.zone)) return refuse({ code: "time_in_future", input: "decidedOn" })
    const sound = await keepsRules(open)
    if (!sound.ok) return sound
    const own = await checkOwnApproval(tx, actor, {
      isOwn: approverName === actor.name,
      mayApprove: ({ role }) => APPROVER_ROLES.some((may) => may === role),
    })
    if (!own.ok) return own
    const decision = { state: "approved", decidedAt: instantOf(decidedOn, "12:00", event.zone), opinion, ...own.value }
    const names = { approverName, askedByName: actor.name, enteredByName: actor.name }
    const data = { ...decision, ...approvedScope(visit), approverId: null, ...names }
    await tx.visitApproval.upsert({ where: { eventId }, create: { ...data, eventId }, update: data })
    return accept(await audit("visit.paper_approval", { after: { approvedBy: approverName, reason: opinion } }))
  })

/** Withdraws a request, or an approval that was entered by mistake. */
export const withdrawApproval = (actor: UserActor, { eventId }: { eventId: string }, now: Date) =>
  inVisit(actor, eventId, now, async ({ tx, visit: { approval }, audit }) => {
    if (!approval) return accept(null)
    await tx.visitApproval.delete({ where: { eventId } })
    return accept(await audit("visit.withdraw", { before: { approvedBy: approval.approverName } }))
  })

/**
 * 结算: closes the visit's account. From then on it changes only by corrections. Refusals: those of the rules, costs_too_early,
 * costs_changed, visit_unapproved, paper_gaps. The gaps that were accepted become the note of the settlement.
 */
export const settleVisit = (actor: UserActor, input: z.output<typeof settleVisitInput>, now: Date) =>
  inVisit(actor, input.eventId, now, async (open) => {
    const { tx, event, visit } = open
    if (dayOf(now, event.zone) < event.endsOn) return refuse({ code: "costs_too_early", day: event.endsOn })
    const sound = await keepsRules(open)
    if (!sound.ok) return sound
    if (visit.state !== "approved" || outgrewApproval(visit)) return refuse({ code: "visit_unapproved" })
    if (visitMark(visit) !== input.seen) return refuse({ code: "costs_changed" })
    const requests = await requestsOfOrigin(tx, RIDE_ORIGIN, [event.id])
    const gapsIn = (locale: Locale) => visitGaps(event.id, visit, requests, locale)
    const accepted = checkGaps(gapsIn(localeOf(input.locale)), input.acceptedGaps)
    if (!accepted.ok) return accepted
    const note = gapsIn(officeLocale())
      .map(({ sentence }) => sentence)
      .join("")
    const figures = { people: visit.visitors.length, personDays: 0, quota: null, lines: visit.lines }
    return writeStatement(open, "settlement", figures, note)
  })
