"use server"

import { refresh } from "next/cache"
import {
  cancelMeetingInput,
  copyMeetingInput,
  createMeetingInput,
  deleteMeetingInput,
  moveMeetingInput,
  moveMeetingsInput,
  setAgendaInput,
  updateMeetingInput,
} from "@/lib/core/meetings/schema"
import { setAgenda } from "@/lib/core/meetings/store/agenda"
import { cancelMeeting, restoreMeeting } from "@/lib/core/meetings/store/cancel"
import { copyMeeting } from "@/lib/core/meetings/store/copy"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { moveMeetings } from "@/lib/core/meetings/store/move"
import { deleteMeeting } from "@/lib/core/meetings/store/remove"
import { updateMeeting } from "@/lib/core/meetings/store/update"
import { accept } from "@/lib/kernel/outcome"
import { formAction, timedAction } from "@/lib/platform/action"
import { previewMove } from "@/lib/schedule/conflicts/queries/preview-move"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

export const createMeetingAction = formAction("meeting.create", createMeetingInput, editPlan(createMeeting), () =>
  refresh(),
)
export const updateMeetingAction = formAction("meeting.update", updateMeetingInput, editPlan(updateMeeting), () =>
  refresh(),
)
export const moveMeetingsAction = formAction("meeting.moves", moveMeetingsInput, editPlan(moveMeetings), () =>
  refresh(),
)
// The board shows its own moves already, and reloads the page after it has confirmed them.
export const moveOnBoardAction = formAction("meeting.moves", moveMeetingsInput, editPlan(moveMeetings))
export const copyMeetingAction = formAction("meeting.copy", copyMeetingInput, editPlan(copyMeeting), () => refresh())
export const cancelMeetingAction = timedAction("meeting.cancel", cancelMeetingInput, editPlan(cancelMeeting), refresh)
export const restoreMeetingAction = formAction("meeting.restore", cancelMeetingInput, editPlan(restoreMeeting), () =>
  refresh(),
)
export const deleteMeetingAction = timedAction("meeting.delete", deleteMeetingInput, editPlan(deleteMeeting), refresh)
export const setAgendaAction = formAction("meeting.agenda", setAgendaInput, editPlan(setAgenda), () => refresh())

/** Previews the effects of a move while the dialog is open. Writes nothing. */
export const previewMoveAction = formAction("meeting.preview", moveMeetingInput, async (actor, input) => {
  const found = await previewMove(actor, input)
  if (!found.ok) return found
  const { people, touches, publishedIn, solved, arising } = found.value
  return accept({ people, touches, publishedVersion: publishedIn, solved: solved.length, arising: arising.length })
})
