import type { z } from "zod"
import type { Reporting } from "@/lib/core/contracts/change"
import { recordReturn } from "@/lib/core/leave/store/periods"
import type { returnInput } from "@/lib/core/presence/schema"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { hasPassedWork, loadHandedOver } from "../queries/handed-over"
import { recordFormat } from "../schema/record"
import { announce, writingIn } from "./absences"
import { undoAnswers } from "./answers"

/** Gives back the work that was passed on for this leave. What is finished, or has changed hands again, stays as it is. */
async function resumeWork(reporting: Reporting, eventId: string, leaveId: string): Promise<Outcome<null>> {
  const { tx } = reporting
  const change = (await loadHandedOver(eventId, [leaveId], tx)).get(leaveId)
  const writing = change && (await writingIn(reporting, eventId))
  if (!change || !writing) return accept(null)
  const { id, record } = change
  const done = await undoAnswers(writing, { ...record, answers: record.answers.filter(hasPassedWork) })
  if (!done.ok) return done
  // An undo of the change has no work left to give back.
  const answers = record.answers.map((answer) => (hasPassedWork(answer) ? { ...answer, kept: [] } : answer))
  await tx.lateChange.update({ where: { id }, data: { record: recordFormat.freeze({ ...record, answers }) } })
  const parts = done.value.answers.map(({ title, lines }) => ({ title, lines: lines.map(({ words }) => words) }))
  await announce(reporting, writing, { parts, told: done.value.told })
  return accept(null)
}

/** `recordReturn`, with which the person may take their work back. */
export const returnToWork = (
  actor: Actor,
  { resumesWork, ...leave }: z.output<typeof returnInput>,
  now: Date,
): Promise<Outcome<unknown>> =>
  recordReturn(
    actor,
    leave,
    now,
    resumesWork ? (tx) => resumeWork({ tx, actor, now }, leave.eventId, leave.id) : undefined,
  )
