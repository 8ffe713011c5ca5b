import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import { type EventHead, isVisit } from "@/lib/core/events/schema"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { mayKeepCosts } from "../policy"
import { isSettled } from "../queries/statements"
import { COST_PARTS, type CostPart, MEETING_PARTS, MOST_COST_ITEMS } from "../schema"
import type { costItemInput, removeCostItemInput } from "../schema/inputs"

/** Only a visit has guests who pay, and only a meeting has subsidies. */
export const partsOf = (event: EventHead): readonly CostPart[] =>
  isVisit(event) ? COST_PARTS.filter((part) => part !== "subsidy") : [...MEETING_PARTS, "subsidy"]

/** Runs `work` on an account that is not settled. Refusals: those of `inEventAs`, costs_settled. */
export const inOpenAccount = <T>(
  actor: UserActor,
  eventId: string,
  work: (tx: Tx, event: EventHead) => Promise<Outcome<T>>,
): Promise<Outcome<T>> =>
  inEventAs(actor, eventId, mayKeepCosts, async (tx, event) =>
    (await isSettled(eventId, tx)) ? refuse({ code: "costs_settled" }) : work(tx, event),
  )

const audited = ({ title, budgetFen, actualFen }: { title: string; budgetFen: number; actualFen: number | null }) => ({
  title,
  costYuan: budgetFen / 100,
  actualYuan: actualFen === null ? null : actualFen / 100,
})

/** Adds or changes an item of a meeting or a visit. Refusals: changed_meanwhile, too_many_records. */
export const saveCostItem = (actor: UserActor, input: z.output<typeof costItemInput>): Promise<Outcome<null>> =>
  inOpenAccount(actor, input.eventId, async (tx, event) => {
    const { eventId, itemId, part, title } = input
    if (!partsOf(event).includes(part)) return refuse({ code: "bad_input", fields: ["part"] })
    const before = itemId ? await tx.costItem.findFirst({ where: { id: itemId, eventId } }) : null
    if (itemId && (await isOutdated(tx, { id: itemId }, before?.revision, input.revision)))
      return refuse({ code: "changed_meanwhile" })
    if (!before && (await tx.costItem.count({ where: { eventId } })) >= MOST_COST_ITEMS)
      return refuse({ code: "too_many_records", most: MOST_COST_ITEMS })
    const data = { part, title, budgetFen: input.budget, actualFen: input.actual }
    const { id } = before
      ? await tx.costItem.update({ where: { id: before.id }, data: { ...data, revision: { increment: 1 } } })
      : await tx.costItem.create({ data: { ...data, eventId } })
    await writeAudit(tx, actor, {
      eventId,
      action: before ? "cost_item.update" : "cost_item.create",
      subject: { kind: "cost_item", id, title },
      before: before && audited(before),
      after: audited(data),
    })
    return accept(null)
  })

export const removeCostItem = (
  actor: UserActor,
  { eventId, itemId }: z.output<typeof removeCostItemInput>,
): Promise<Outcome<null>> =>
  inOpenAccount(actor, eventId, async (tx) => {
    const item = await tx.costItem.findFirst({ where: { id: itemId, eventId } })
    if (!item) return refuse({ code: "changed_meanwhile" })
    await tx.costItem.delete({ where: { id: itemId } })
    const subject = { kind: "cost_item", id: itemId, title: item.title }
    await writeAudit(tx, actor, { eventId, action: "cost_item.delete", subject, before: audited(item) })
    return accept(null)
  })
