import { wordsOf } from "@/lib/core/contracts/words"
import { laterEntry } from "@/lib/core/undo-steps/queries/later"
import { restoreRows } from "@/lib/core/undo-steps/store/restore-rows"
import type { Turn } from "@/lib/core/undo-steps/store/turn"
import { accept, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { clock } from "@/lib/platform/clock"
import { beforeCommit, type Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"
import { loadMeetingCopy } from "../queries/copy"
import { type MeetingCopy, meetingStepFormat } from "../schema/step"
import { type Announced, openMeeting, passOnCorrection, passOnLast } from "./announce"
import { writeCancelled } from "./call-off"
import { putMeetingBack } from "./put-back"
import { withRemovedRows } from "./record-step"
import { absentIds } from "./write-meeting"

const say = wordsOf("smallMeetings")

/** The id of the record that is no longer as the step left it: the meeting, a key task or the seating plan. Leave alone is no change. */
async function findChanged(
  tx: Tx,
  { id, eventId }: { id: string; eventId: string },
  left: MeetingCopy,
  current: MeetingCopy,
): Promise<string | undefined> {
  const fieldsOf = ({ chart: _, keyTasks: _tasks, ...fields }: MeetingCopy): object => fields
  if (!isSame(fieldsOf(left), fieldsOf(current))) return id
  const isIn = (copy: MeetingCopy, task: object): boolean => copy.keyTasks.some((own) => isSame(own, task))
  const task = [...left.keyTasks, ...current.keyTasks].find((own) => !isIn(left, own) || !isIn(current, own))
  if (task) return task.id
  const away = await absentIds(tx, eventId)
  const seatsOf = ({ chart }: MeetingCopy): unknown =>
    chart?.seats
      .filter(({ participationId }) => !away.includes(participationId))
      .map(({ participationId, seatId, locked }) => [participationId, seatId, locked])
  if (isSame(seatsOf(left), seatsOf(current)) && isSame(left.chart?.layout, current.chart?.layout)) return undefined
  return (await tx.seatingPlan.findUnique({ where: { meetingId: id }, select: { id: true } }))?.id ?? id
}

/** A key press must not send messages unasked. */
function askToTell(tx: Tx, { people, checkerName }: Announced): void {
  if (people === 0 && checkerName === "") return
  const line = say((t) =>
    checkerName ? t("undo.toChecker", { name: checkerName }) : t("undo.tells", { count: people }),
  )
  askFirst(tx, [{ title: wordsOf("undo")((t) => t("tell.title")), lines: [line] }])
}

/** Undoes or redoes an edit, a cancellation or a reinstatement by making the opposite change, which is announced like any other. */
export const turn: Turn = async (tx, actor, step, _redo, zone) => {
  const { id } = await tx.meeting.findFirstOrThrow({ where: { eventId: step.eventId }, select: { id: true } })
  const opened = await openMeeting(tx, actor, id)
  if (!opened.ok) return opened
  const { event, meeting } = opened.value
  const { left, other: wanted } = meetingStepFormat.open(step.data)
  const current = await loadMeetingCopy(tx, id)
  const changedId = await findChanged(tx, meeting, left, current)
  if (changedId)
    return refuse(await laterEntry({ code: "changed_since", id: changedId, title: meeting.title }, step, zone, tx))
  const now = clock.now()
  const isEdit = wanted.cancelled === current.cancelled
  await restoreRows(tx, step.removed)
  const { result, removed } = await withRemovedRows(tx, () =>
    isEdit
      ? putMeetingBack({ tx, actor, event, now }, opened.value, { current, wanted })
      : writeCancelled(tx, actor, opened.value, { cancelled: wanted.cancelled, revision: meeting.revision }, now),
  )
  if (!result.ok) return result
  const announced = isEdit ? await passOnCorrection(tx, actor, meeting, now) : passOnLast(tx, actor, id, now)
  if (!announced.ok) return announced
  beforeCommit(tx, async () => {
    askToTell(tx, announced.value)
    const data = { ...meetingStepFormat.freeze({ left: await loadMeetingCopy(tx, id), other: current }), removed }
    await tx.$executeRaw`UPDATE "Step" SET data = ${JSON.stringify(data)}::jsonb WHERE id = ${step.id}`
    return accept(null)
  })
  return accept({})
}
