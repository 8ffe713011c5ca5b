import type { MeetingStateAnswers } from "@/lib/core/contracts/meeting-state"
import { accept, refuse } from "@/lib/kernel/outcome"
import { newId } from "@/lib/platform/new-id"
import { liveSheetOf, marksOf } from "../queries/live"
import { sheetWithContext } from "../queries/sheets"
import { shownSteps } from "../rules/fields"
import { phaseOfRun } from "../rules/phase"
import { FINISHED, NOT_BEGUN, runClock, runState, withPresses } from "../rules/run"
import type { RunPress } from "../schema"
import { appendMarks } from "./marks"

/** The step that runs, unless it is the last one: that is the closing itself. */
export const stillOpen: MeetingStateAnswers["stillOpen"] = async ({ event, meeting, now }) => {
  const live = await liveSheetOf({ eventId: event.id, meetingId: meeting.id }, now)
  const run = live && runClock(live.sheet, (await marksOf(meeting.id)).marks, now.getTime())
  if (!run?.current || run.coming.length === 0) return []
  const values = { title: run.current.step.title, count: run.coming.length }
  return [{ path: `/live/${event.id}/${meeting.id}`, sentence: { key: "stillOpen.step", values } }]
}

/**
 * Beginning a meeting elsewhere calls its first step, in the place of a rehearsal that was left standing. Taking that back, or
 * opening a finished sheet again, goes one step back. Refuses meeting_under_way once a second step has begun.
 */
export const onStateChange: MeetingStateAnswers["onStateChange"] = async (change) => {
  const { tx, actor, event, meeting, before, after, now } = change
  if (after.phase === "closed") return accept(null)
  const locked = await tx.$queryRaw<unknown[]>`SELECT 1 FROM "RunSheet" WHERE "meetingId" = ${meeting.id} FOR UPDATE`
  const found = locked.length > 0 ? await sheetWithContext(event, meeting.id, tx) : null
  if (!found?.sheet) return accept(null)
  const { turn, marks } = await marksOf(meeting.id, tx)
  const { begun, currentId } = runState(marks)
  const runs = phaseOfRun(marks, meeting) === "inSession"
  const press = (kind: RunPress["kind"], stepId: string): RunPress => ({
    kind,
    stepId,
    nonce: newId(),
    minutes: 0,
    at: now.getTime(),
  })
  const presses: RunPress[] = []
  if (after.phase === "inSession" && !runs) presses.push(press("reset", currentId), press("next", NOT_BEGUN))
  if (after.phase === "reopened" && currentId === FINISHED) presses.push(press("back", currentId))
  if (before.phase === "inSession" && begun.length === 1) presses.push(press("back", currentId))
  else if (before.phase === "inSession" && runs) return refuse({ code: "meeting_under_way" })
  const all = withPresses(shownSteps(found.sheet, found.context), marks, presses)
  await appendMarks(tx, actor, meeting.id, turn, all.slice(marks.length))
  return accept(null)
}
