import { maySendNotices } from "@/lib/core/notices/policy"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { rowOf, valuesIn } from "@/lib/core/undo-steps/rules/rows"
import type { RowChange, StepRules } from "@/lib/core/undo-steps/schema/rows"
import { changedSince } from "@/lib/core/undo-steps/store/reverse-rows"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { catalogueOf } from "@/lib/platform/catalogue"
import type { Tx } from "@/lib/platform/db"

/** Only the office's import, of a unit's receipt or of a chain, is a step. */
export const RECEIPT_STEPS: StepRules = {
  area: "units",
  namedBy: ["receipt.import"],
  only: ["UnitReply", "Presence", "AnswerOrigin", "ImportAnswer", "Participation"],
}

/** Beds, seats and roles have followed such an answer, so only a decision on leave may take it back. */
const isAbsence = ({ table, was, becomes }: RowChange): boolean =>
  table === "Presence" && [was, becomes].some((row) => row?.decision === "APPROVED" && row.answer !== "ATTEND")

/** Of a person's place on the list, only whether they attend online belongs to their answer. */
const isOfAnswer = ({ table, was, becomes }: RowChange): boolean =>
  table !== "Participation" || Boolean(was && becomes && was.attendsOnline !== becomes.attendsOnline)

/**
 * A person's receipt and answer go back together, or stay together: when either has changed since, when they have answered anew, or when
 * an absence began or ended. A receipt that never existed then stands for their changes, so that the undo names them.
 */
async function byPerson(tx: Tx, made: readonly RowChange[]): Promise<RowChange[]> {
  const changed = await changedSince(tx, await catalogueOf(tx), made, RECEIPT_STEPS)
  // A chain may answer the notice of one meeting, which an answer about the whole event does not replace.
  const ofEvent = made.filter((change) => !rowOf(change).meetingId && !rowOf(change).noticeId)
  const where = {
    participationId: { in: valuesIn(ofEvent, "Presence", "participationId") },
    id: { notIn: valuesIn(made, "Presence", "id") },
  }
  const newer = await tx.presence.findMany({ where: { ...where, ...WHOLE_EVENT, noticeId: null, endedAt: null } })
  const staying = made.filter((change) => changed.has(rowOf(change)) || isAbsence(change)).map(rowOf)
  const left = new Set<unknown>([...staying, ...newer].flatMap(({ participationId }) => participationId ?? []))
  return [
    ...made.filter((change) => !left.has(rowOf(change).participationId)),
    ...[...left].map((participationId) => ({
      table: "UnitReply",
      was: null,
      becomes: { participationId, yieldsToId: "-" },
    })),
  ]
}

export const rowSteps: RowSteps = {
  rules: RECEIPT_STEPS,
  of: "event",
  reach: (actor, membership) => (maySendNotices(actor, membership) ? "all" : "none"),
  turn: async ({ tx }, reverse, made) => reverse(await byPerson(tx, made.filter(isOfAnswer))),
}
