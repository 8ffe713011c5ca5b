import type { z } from "zod"
import type { Actor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import type { answerCorrectionInput, oneLineInput, strikeLineInput } from "../schema/inputs"
import { inKeptRecord, tellDeputy } from "./open"

/** Answers a deputy's request, or changes the answer, and tells them. Refusals: no_such_deputy, record_entry_changed, correction_needs_reason. */
export async function answerCorrection(
  actor: Actor,
  { correctionId: id, state, answer }: z.output<typeof answerCorrectionInput>,
  now: Date,
) {
  const owner = await db().deputyCorrection.findUnique({ where: { id }, select: { personId: true } })
  return inKeptRecord<null>(actor, owner?.personId ?? "", async (open) => {
    const before = await open.tx.deputyCorrection.findUnique({ where: { id } })
    if (!before) return refuse({ code: "record_entry_changed" })
    if (state === "declined" && answer === "") return refuse({ code: "correction_needs_reason", input: "answer" })
    if (before.state === state && before.answer === answer) return accept(null)
    await open.tx.deputyCorrection.update({
      where: { id },
      data: { state, answer, answeredBy: actor.name, answeredAt: now },
    })
    await open.audit(`record.${state}`, { reason: before.text, result: answer, _part: before.id, _unlisted: true })
    await tellDeputy(open, (t) => t("mail.answered", { state, answer }), now)
    return accept(null)
  })
}

/** Strikes out a line that the record takes from elsewhere. Its source stays as it is. Refuses no_such_deputy. */
export const strikeLine = (actor: Actor, { reason, ...line }: z.output<typeof strikeLineInput>) =>
  inKeptRecord(actor, line.personId, async ({ tx, audit }) => {
    const struck = { reason, byName: actor.name }
    await tx.deputyOmission.upsert({
      where: { personId_lineKey: line },
      create: { ...line, ...struck },
      update: struck,
    })
    await audit("record.strike", { reason, _line: line.lineKey, _part: line.lineKey, _unlisted: true })
    return accept(null)
  })

export const restoreLine = (actor: Actor, line: z.output<typeof oneLineInput>) =>
  inKeptRecord(actor, line.personId, async ({ tx, audit }) => {
    const { count } = await tx.deputyOmission.deleteMany({ where: line })
    if (count > 0) await audit("record.restore", { _line: line.lineKey })
    return accept(null)
  })
