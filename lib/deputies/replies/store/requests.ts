import type { z } from "zod"
import { unitMeant } from "@/lib/core/people/queries/unit-names"
import { readItems } from "@/lib/deputies/suggestions/queries/items"
import { assignUnits, endAssignments, tellUnits } from "@/lib/deputies/suggestions/store/assign"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { newId } from "@/lib/platform/new-id"
import { isUnit } from "../queries/access"
import { handlingsWhere, mergedParts } from "../queries/handlings"
import { unitNames } from "../queries/pages"
import { copiesOfRequest, sharingRequest } from "../rules/merged"
import { isReplying, possibleRequests } from "../rules/state"
import type { Handling, HandlingActor, HandlingRequest } from "../schema/handling"
import type { decisionInput, RowInput, requestInput } from "../schema/inputs"
import { REPLY_LIMITS } from "../schema/kinds"
import { correctDeadline, extendTo, supervisorFor } from "./follow"
import { auditHandling, checkTexts, type OpenHandling, onHandling, reread } from "./open"
import { tellAbout } from "./tell"

type Decision = z.output<typeof decisionInput>

/**
 * Takes a unit's request to give an item back or to have it treated as hard, for merged items too. Sent twice, it is taken once. Refusals:
 * request_not_possible, give_back_late, and those of open.ts.
 */
export const askOfDesk = (actor: HandlingActor, input: z.output<typeof requestInput>, now: Date) =>
  onHandling<"asked">(actor, "unit", input.assignmentId, now, async (open) => {
    const { tx, handling, today } = open
    const { rowId: id, kind, reason } = input
    if (handling.requests.some((known) => known.id === id && known.kind === kind && known.reason === reason))
      return accept("asked" as const)
    if (!possibleRequests(handling).includes(kind)) return refuse({ code: "request_not_possible" })
    if (kind === "giveBack" && isUnit(actor) && today > handling.giveBackBy)
      return refuse({ code: "give_back_late", day: handling.giveBackBy })
    const checked = checkTexts({ reason: [reason, REPLY_LIMITS.reason] }, ["reason"])
    if (!checked.ok) return checked
    const data = {
      kind,
      reason,
      askedOn: today,
      proposedUnit: kind === "giveBack" ? input.proposedUnit : "",
    }
    for (const part of [handling, ...sharingRequest(kind, await mergedParts(tx, handling))]) {
      const row = { ...data, id: part === handling ? id : newId(), assignmentId: part.id }
      const { count } = await tx.handlingRequest.createMany({ data: row, skipDuplicates: true })
      if (count === 0) return refuse({ code: "reply_changed" })
      await auditHandling({ ...open, handling: part }, "replies.ask", { after: { unit: part.unitName, reason } })
    }
    return accept("asked" as const)
  })

/** The office's name of the unit that is typed. Refuses give_back_unit_unknown, unless it is to be entered as a new one. */
async function meantUnit({ tx }: OpenHandling, { unit, addsUnit }: Decision): Promise<Outcome<string>> {
  if (unit === "" || (await unitNames(tx)).includes(unit)) return accept(unit)
  const meant = await unitMeant(tx, unit)
  if (meant !== unit) return accept(meant)
  return addsUnit ? accept(unit) : refuse({ code: "give_back_unit_unknown", input: "unit", unit })
}

/**
 * Takes the item from the unit and hands it to another, whose period begins today. An assisting unit may take over the reply.
 * Returns the new assignments. Refusals: give_back_unit_needed, give_back_unit_has_it, and as `meantUnit`.
 */
async function handToOther(
  open: OpenHandling,
  input: Decision,
  { reason }: HandlingRequest,
): Promise<Outcome<string[]>> {
  const { tx, actor, now, today, handling } = open
  const meant = await meantUnit(open, input)
  if (!meant.ok) return meant
  const name = meant.value
  const parts = await handlingsWhere(tx, { suggestionId: handling.item.id, endedOn: "" })
  if (name === "" && !parts.some((part) => part.id !== handling.id && isReplying(part)))
    return refuse({ code: "give_back_unit_needed", input: "unit" })
  const present = parts.find(({ unitName }) => unitName === name)
  if (present && (isReplying(present) || !isReplying(handling)))
    return refuse({ code: "give_back_unit_has_it", input: "unit", unit: name })
  const supervisorId = await supervisorFor(open)
  const ended = await endAssignments(tx, actor, { id: { in: [handling.id, present?.id ?? handling.id] } }, reason, now)
  const [item] = await readItems(tx, { id: handling.item.id })
  if (!ended.ok) return ended
  if (!item || name === "") return accept([])
  if (isReplying(handling)) await tellAbout(open, "moved", { unit: name })
  const units = [{ name, part: handling.part }]
  return assignUnits(tx, actor, item, { units, day: today, supervisorId }, now)
}

/** Gives a hard item its longer period, as an extension of its follow-up item, and tells the signers. */
async function treatAsHard(open: OpenHandling, { reason }: HandlingRequest): Promise<Outcome<string[]>> {
  const { handling, settings } = open
  const extended = await extendTo(
    open,
    handling.followUpId,
    { from: handling.handedOn, period: settings.periods.hardReply },
    reason,
  )
  if (!extended.ok) return extended
  await tellAbout(await reread(open), "hard")
  return accept([])
}

/** A request, and its copies for merged items. */
const withCopies = async ({ tx, handling }: OpenHandling, request: HandlingRequest) => [
  { handling, request },
  ...copiesOfRequest(request, await mergedParts(tx, handling)),
]

/** The desk grants a request with its copies, or refuses them with a reason. Refusals: request_decided, and those above. */
export const decideRequest = (actor: HandlingActor, input: Decision, now: Date) =>
  onHandling<null>(actor, "nobody", input.assignmentId, now, async (open) => {
    const { tx, today } = open
    const { granted, remark } = input
    const asked = open.handling.requests.find(({ id }) => id === input.rowId)
    if (asked?.decision !== "waiting") return refuse({ code: "request_decided" })
    const checked = checkTexts({ remark: [remark, REPLY_LIMITS.reason] }, granted ? [] : ["remark"])
    if (!checked.ok) return checked
    const data = { decision: granted ? "granted" : "refused", remark, decidedBy: actor.name, decidedOn: today }
    const assigned: string[] = []
    for (const { handling, request } of await withCopies(open, asked)) {
      const own = { ...open, handling }
      await tx.handlingRequest.update({ where: { id: request.id }, data })
      if (granted) {
        const done = await (request.kind === "hard" ? treatAsHard(own, request) : handToOther(own, input, request))
        if (!done.ok) return done
        assigned.push(...done.value)
      }
      await auditHandling(own, granted ? "replies.grant" : "replies.refuse", {
        before: { unit: handling.unitName },
        after: { reason: remark },
      })
    }
    if (assigned.length > 0) await tellUnits(tx, actor, assigned, now)
    return accept(null)
  })

/**
 * A unit withdraws a request that waits, with its copies. The desk also removes a decided one while there is no reply; the item then
 * has its usual period again. Refuses request_decided.
 */
export const removeRequest = (actor: HandlingActor, { assignmentId, rowId }: RowInput, now: Date) =>
  onHandling<"unasked">(actor, "unit", assignmentId, now, async (open) => {
    const { tx, words } = open
    const asked = open.handling.requests.find(({ id }) => id === rowId)
    if (!asked) return accept("unasked" as const)
    const stays = ({ replies }: Handling): boolean =>
      asked.decision !== "waiting" && (isUnit(actor) || replies.length > 0)
    if (stays(open.handling)) return refuse({ code: "request_decided" })
    for (const { handling, request } of await withCopies(open, asked)) {
      if (stays(handling)) continue
      await tx.handlingRequest.delete({ where: { id: request.id } })
      if (request.kind === "hard" && request.decision === "granted" && handling.followUpId) {
        const { firstDue } = await tx.followUpItem.findUniqueOrThrow({ where: { id: handling.followUpId } })
        await correctDeadline(open, handling.followUpId, firstDue, words.t("follow.notHard"))
      }
      const before = { unit: handling.unitName, reason: request.reason }
      await auditHandling({ ...open, handling }, "replies.unask", { before })
    }
    return accept("unasked" as const)
  })
