"use server"
import { refresh } from "next/cache"
import {
  adoptRosterAsk,
  answerSwapAsk,
  askSwapAsk,
  dutyLeaveAsk,
  dutyMembersAsk,
  endDutyLeaveAsk,
  officePeopleAsk,
  saveShiftAsk,
  shiftNoteAsk,
  takeOverAsk,
} from "@/lib/day/duty/schema"
import { answerSwap, askSwap, takeOverShift, writeShiftNote } from "@/lib/day/duty/store/keep"
import { addOfficePeople } from "@/lib/day/duty/store/office"
import { adoptRoster, endDutyLeave, enterDutyLeave, saveShift, setDutyMembers } from "@/lib/day/duty/store/plan"
import { timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"

export const dutyMembersAction = timedAction("duty.members", dutyMembersAsk, setDutyMembers, refresh)
export const adoptRosterAction = timedAction(
  "duty.arrange",
  adoptRosterAsk,
  runAside("lib/day/duty/store/plan", { adoptRoster }, { writes: true }),
  refresh,
)
export const saveShiftAction = timedAction("duty.assign", saveShiftAsk, saveShift, refresh)
export const dutyLeaveAction = timedAction("duty.leave", dutyLeaveAsk, enterDutyLeave, refresh)
export const endDutyLeaveAction = timedAction("duty.leave_end", endDutyLeaveAsk, endDutyLeave, refresh)
export const askSwapAction = timedAction("duty.swap_asked", askSwapAsk, askSwap, refresh)
export const answerSwapAction = timedAction("duty.swap", answerSwapAsk, answerSwap, refresh)
export const shiftNoteAction = timedAction("duty.note", shiftNoteAsk, writeShiftNote, refresh)
export const takeOverAction = timedAction("duty.take_over", takeOverAsk, takeOverShift, refresh)
export const officePeopleAction = timedAction("duty.office_people", officePeopleAsk, addOfficePeople, refresh)
