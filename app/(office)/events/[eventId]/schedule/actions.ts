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
import { applySignUps } from "@/lib/core/meetings/store/attendees"
import { cancelMeeting, restoreMeeting } from "@/lib/core/meetings/store/cancel"
import { copyMeeting } from "@/lib/core/meetings/store/copy"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { moveMeetings } from "@/lib/core/meetings/store/move"
import { deleteMeeting } from "@/lib/core/meetings/store/remove"
import { updateMeeting } from "@/lib/core/meetings/store/update"
import { accept } from "@/lib/kernel/outcome"
import { formAction, timedAction } from "@/lib/platform/action"
import { previewMove } from "@/lib/schedule/conflicts/queries/preview-move"
import { changePlan } from "@/lib/schedule/conflicts/store/change-plan"
import { withSeatsFollowing } from "@/lib/seating/store/seat-everybody"
import { freeing } from "@/lib/workflows/publishing/store/at-once"

export const createMeetingAction = formAction("meeting.create", createMeetingInput, changePlan(createMeeting), () =>
  refresh(),
)
export const updateMeetingAction = formAction(
  "meeting.update",
  updateMeetingInput,
  withSeatsFollowing(changePlan(updateMeeting)),
  () => refresh(),
)
export const moveMeetingsAction = formAction("meeting.moves", moveMeetingsInput, changePlan(moveMeetings), () =>
  refresh(),
)
export const copyMeetingAction = formAction("meeting.copy", copyMeetingInput, changePlan(copyMeeting), () => refresh())
export const cancelMeetingAction = timedAction("meeting.cancel", cancelMeetingInput, freeing(cancelMeeting), refresh)
export const restoreMeetingAction = formAction("meeting.restore", cancelMeetingInput, changePlan(restoreMeeting), () =>
  refresh(),
)
export const deleteMeetingAction = timedAction("meeting.delete", deleteMeetingInput, freeing(deleteMeeting), refresh)
export const applySignUpsAction = formAction(
  "meeting.signups",
  cancelMeetingInput.pick({ eventId: true }),
  withSeatsFollowing(changePlan(applySignUps)),
  () => refresh(),
)
export const setAgendaAction = formAction("meeting.agenda", setAgendaInput, changePlan(setAgenda), () => refresh())

/** Previews the effects of a move while the dialog is open. Writes nothing. */
export const previewMoveAction = formAction("meeting.preview", moveMeetingInput, async (actor, input) => {
  const found = await previewMove(actor, input)
  if (!found.ok) return found
  const { people, touches, publishedIn, solved, arising } = found.value
  return accept({ people, touches, publishedVersion: publishedIn, solved: solved.length, arising: arising.length })
})
