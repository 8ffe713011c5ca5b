"use server"

import { refresh } from "next/cache"
import { formAction, timedAction } from "@/lib/platform/action"
import { currentLocale } from "@/lib/platform/i18n"
import { returnAsk, versionAsk } from "@/lib/session/itineraries/schema"
import { previewMeeting } from "@/lib/workflows/small-meetings/queries/preview"
import {
  addRoomAsk,
  bookingAsk,
  callOffAsk,
  checkerAsk,
  correctAsk,
  holdAsk,
  meetingAsk,
  previewAsk,
} from "@/lib/workflows/small-meetings/schema"
import {
  approveMeetingNotice,
  returnMeetingNotice,
  sendMeetingNotice,
} from "@/lib/workflows/small-meetings/store/announce"
import { callOffMeeting, correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { holdBookedMeeting, holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom, setMeetingChecker } from "@/lib/workflows/small-meetings/store/office"

export const previewMeetingAction = timedAction("smallMeeting.preview", previewAsk, async (actor, ask, now) =>
  previewMeeting(actor, ask, now, await currentLocale()),
)
export const holdMeetingAction = timedAction("smallMeeting.hold", holdAsk, holdMeeting, refresh)
export const holdBookedMeetingAction = timedAction("smallMeeting.fromBooking", bookingAsk, holdBookedMeeting, refresh)
export const correctMeetingAction = timedAction("smallMeeting.correct", correctAsk, correctMeeting, refresh)
export const callOffMeetingAction = timedAction("smallMeeting.callOff", callOffAsk, callOffMeeting, refresh)
export const sendMeetingNoticeAction = timedAction("smallMeeting.send", meetingAsk, sendMeetingNotice, refresh)
export const approveMeetingNoticeAction = timedAction("smallMeeting.approve", versionAsk, approveMeetingNotice, refresh)
export const returnMeetingNoticeAction = timedAction("smallMeeting.return", returnAsk, returnMeetingNotice, refresh)
export const addRoomAction = formAction("smallMeeting.addRoom", addRoomAsk, addRoom, refresh)
export const setMeetingCheckerAction = formAction("smallMeeting.checker", checkerAsk, setMeetingChecker, refresh)
