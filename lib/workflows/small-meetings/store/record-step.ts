import type { StepWords } from "@/lib/core/undo-steps/schema"
import type { RemovedRows } from "@/lib/core/undo-steps/schema/removed"
import { keepNoSteps, keepsSteps, writeStep } from "@/lib/core/undo-steps/store/record"
import { takeRemoved } from "@/lib/core/undo-steps/store/remove-rows"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { beforeCommit, type Tx } from "@/lib/platform/db"
import { loadMeetingCopy } from "../queries/copy"
import type { SmallMeeting } from "../queries/meeting"
import { meetingStepFormat } from "../schema/step"

/** Every edit writes these rows anew, so undo takes them from the copy of the meeting. */
const REWRITTEN: readonly string[] = ["SeatAssignment", "MeetingScope"]

/** The people and tasks that `work` deletes, for the way back. */
export async function withRemovedRows<T>(
  tx: Tx,
  work: () => Promise<T>,
): Promise<{ result: T; removed?: RemovedRows }> {
  // What the modules' handlers have deleted before, they bring back themselves.
  takeRemoved(tx)
  const result = await work()
  const all = takeRemoved(tx)
  return { result, removed: all && { ...all, deleted: all.deleted.filter(({ table }) => !REWRITTEN.includes(table)) } }
}

/** Makes all that `work` does to a locked meeting one undo step, unless it changes nothing or is part of a larger change. */
export async function asUndoStep<T>(
  tx: Tx,
  actor: UserActor,
  { meeting: { id, eventId } }: SmallMeeting,
  code: StepWords["code"],
  work: () => Promise<Outcome<T>>,
): Promise<Outcome<T>> {
  if (!keepsSteps(tx)) return work()
  keepNoSteps(tx)
  const other = await loadMeetingCopy(tx, id)
  const { result, removed } = await withRemovedRows(tx, work)
  // The modules' handlers run after `work`, and must not count as somebody's later change.
  beforeCommit(tx, async () => {
    const left = await loadMeetingCopy(tx, id)
    if (isSame(left, other)) return accept(null)
    const data = { ...meetingStepFormat.freeze({ left, other }), removed }
    const words = { code, title: left.title }
    await writeStep(tx, actor, { eventId, area: "small-meetings", words, touched: [id], data })
    return accept(null)
  })
  return result
}
