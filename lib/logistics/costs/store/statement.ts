import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { mayRunEvent } from "@/lib/core/events/policy"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { UserActor } from "@/lib/kernel/actor"
import { MOST_FEN } from "@/lib/kernel/money"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { faresDifferBy, statementOf } from "../queries/statements"
import { officeFenOf } from "../rules/sums"
import { type CostFigures, MOST_CORRECTIONS, type Stage } from "../schema"
import type { correctCostsInput } from "../schema/inputs"
import { partsOf } from "./items"

/** Signs figures. A budget takes the place of the one before. The caller has locked the event and checked the right. */
export async function writeStatement(
  { tx, actor, event, now }: Writing,
  stage: Stage,
  { people, personDays, daysEstimated, quota, lines }: CostFigures,
  note: string,
): Promise<Outcome<null>> {
  if (lines.some(({ fen }) => Math.abs(fen) > MOST_FEN)) return refuse({ code: "cost_too_large" })
  const eventId = event.id
  const signed = { at: now, byName: actor.name }
  if (stage === "budget") await tx.costStatement.deleteMany({ where: { eventId, stage } })
  const parts = quota ? pick(quota, ["lodgingFen", "mealsFen", "otherFen"]) : {}
  const { id: statementId } = await tx.costStatement.create({
    data: { ...parts, ...signed, eventId, stage, people, personDays, daysEstimated, note, lineCount: lines.length },
  })
  await tx.costLine.createMany({
    data: lines.map((line, index) => ({ ...line, ...signed, statementId, number: index + 1 })),
  })
  await writeAudit(tx, actor, {
    eventId,
    action: `costs.${stage}`,
    subject: { kind: "costs", id: statementId, title: event.title },
    after: { people, costYuan: officeFenOf(lines) / 100, note },
  })
  return accept(null)
}

/** 更正: adds an entry to a settled account, of a meeting or of a visit. Refusals: costs_not_settled, changed_meanwhile, bad_input. */
export const correctCosts = (
  actor: UserActor,
  input: z.output<typeof correctCostsInput>,
  now: Date,
): Promise<Outcome<null>> =>
  inEventAs(actor, input.eventId, mayRunEvent, async (tx, event) => {
    const { eventId, part, amount: fen, reason } = input
    const settled = await statementOf(eventId, "settlement", tx)
    if (!settled) return refuse({ code: "costs_not_settled" })
    if (settled.lines.length !== input.after) return refuse({ code: "changed_meanwhile" })
    if (!partsOf(event).includes(part)) return refuse({ code: "bad_input", fields: ["part"] })
    if (settled.lines.filter(({ kind }) => kind === "correction").length >= MOST_CORRECTIONS)
      return refuse({ code: "too_many_records", most: MOST_CORRECTIONS })
    const participationId = part === "subsidy" ? input.participationId : null
    if (participationId !== null && (await tx.participation.count({ where: { id: participationId, eventId } })) === 0)
      return refuse({ code: "subsidy_needs_person", input: "participationId" })
    const ofTrips = (part === "other" || part === "guests") && fen === (await faresDifferBy(eventId, settled, tx))
    const line = { part, kind: "correction", title: reason, quantity: 0, fen, participationId, ofTrips }
    const { id } = await tx.costLine.create({
      data: { ...line, statementId: settled.id, number: input.after + 1, at: now, byName: actor.name },
    })
    await writeAudit(tx, actor, {
      eventId,
      action: "costs.correct",
      subject: { kind: "costs", id, title: event.title },
      after: { costYuan: fen / 100, reason },
    })
    return accept(null)
  })
