import { recountLeadTimes } from "@/lib/core/events/store/lead-times"
import { laterEntry } from "@/lib/core/undo-steps/queries/later"
import { restoreRows } from "@/lib/core/undo-steps/store/restore-rows"
import type { Turn } from "@/lib/core/undo-steps/store/turn"
import { accept, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { taskRecord } from "../schema"
import { taskStepFormat } from "../schema/step"
import { watchTasks } from "./tell"
import { openTasks, writeTasks } from "./write"

/** Changes to the plan of tasks. A task that was accepted, finished or moved since is not touched. */
export const turn: Turn = async (tx, actor, step, redo, zone) => {
  const open = await openTasks(tx, actor, step.eventId)
  if (!open.ok) return open
  const { before, after } = taskStepFormat.open(step.data)
  const expected = new Map((redo ? before : after).map((task) => [task.id, task]))
  const current = new Map(open.value.tasks.map((task) => [task.id, task]))
  const changed = [...before, ...after].find(
    ({ id }) => !isSame(taskRecord.optional().parse(current.get(id)), expected.get(id)),
  )
  if (changed)
    return refuse(await laterEntry({ code: "changed_since", id: changed.id, title: changed.title }, step, zone, tx))
  const put = redo ? after : before
  const kept = new Set(put.map(({ id }) => id))
  await restoreRows(tx, step.removed)
  const written = await writeTasks(open.value, actor, "task.restore", {
    put,
    isRestored: true,
    drop: [...expected.keys()].filter((id) => !kept.has(id)),
  })
  if (!written.ok) return written
  const watched = await watchTasks({ ...open.value, actor }, { ids: [...kept] })
  // Their meetings may have moved while they were deleted.
  await recountLeadTimes(tx, open.value.event, { only: kept })
  await watched.tell()
  return accept({})
}
