"use server"

import { refresh } from "next/cache"
import { formAction, timedAction } from "@/lib/platform/action"
import { currentLocale } from "@/lib/platform/i18n"
import { returnInput, versionInput } from "@/lib/session/itineraries/schema"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { reviewCorrection } from "@/lib/workflows/editing/store/review-correction"
import { previewMeeting } from "@/lib/workflows/small-meetings/queries/preview"
import {
  addRoomInput,
  bookingInput,
  callOffInput,
  checkerInput,
  correctInput,
  holdInput,
  meetingInput,
  previewInput,
  reviewCorrectionInput,
} from "@/lib/workflows/small-meetings/schema"
import {
  approveMeetingNotice,
  returnMeetingNotice,
  sendMeetingNotice,
} from "@/lib/workflows/small-meetings/store/announce"
import { callOffMeeting, reinstateMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { holdBookedMeeting, holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom, setMeetingChecker } from "@/lib/workflows/small-meetings/store/office"

export const previewMeetingAction = timedAction("smallMeeting.preview", previewInput, async (actor, input, now) =>
  previewMeeting(actor, input, now, await currentLocale()),
)
export const holdMeetingAction = timedAction("smallMeeting.hold", holdInput, editPlan(holdMeeting), refresh)
export const holdBookedMeetingAction = timedAction(
  "smallMeeting.fromBooking",
  bookingInput,
  editPlan(holdBookedMeeting),
  refresh,
)
export const reviewCorrectionAction = timedAction(
  "smallMeeting.correct",
  reviewCorrectionInput,
  async (actor, input, now) => reviewCorrection(actor, input, now, await currentLocale()),
)
export const correctMeetingAction = timedAction("smallMeeting.correct", correctInput, editPlan(correctMeeting), refresh)
export const callOffMeetingAction = timedAction("smallMeeting.callOff", callOffInput, editPlan(callOffMeeting), refresh)
export const reinstateMeetingAction = timedAction(
  "smallMeeting.reinstate",
  callOffInput,
  editPlan(reinstateMeeting),
  refresh,
)
export const sendMeetingNoticeAction = timedAction(
  "smallMeeting.send",
  meetingInput,
  editPlan(sendMeetingNotice),
  refresh,
)
export const approveMeetingNoticeAction = timedAction(
  "smallMeeting.approve",
  versionInput,
  approveMeetingNotice,
  refresh,
)
export const returnMeetingNoticeAction = timedAction("smallMeeting.return", returnInput, returnMeetingNotice, refresh)
export const addRoomAction = formAction("smallMeeting.addRoom", addRoomInput, addRoom, refresh)
export const setMeetingCheckerAction = formAction("smallMeeting.checker", checkerInput, setMeetingChecker, refresh)
