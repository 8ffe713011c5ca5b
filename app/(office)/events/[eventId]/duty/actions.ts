"use server"
import { refresh } from "next/cache"
import {
  adoptRosterInput,
  answerSwapInput,
  askSwapInput,
  dutyLeaveInput,
  dutyMembersInput,
  endDutyLeaveInput,
  officePeopleInput,
  saveShiftInput,
  shiftNoteInput,
  takeOverInput,
} from "@/lib/day/duty/schema"
import { answerSwap, askSwap, takeOverShift, writeShiftNote } from "@/lib/day/duty/store/keep"
import { addOfficePeople } from "@/lib/day/duty/store/office"
import { adoptRoster, endDutyLeave, enterDutyLeave, saveShift, setDutyMembers } from "@/lib/day/duty/store/plan"
import { timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

export const dutyMembersAction = timedAction("duty.members", dutyMembersInput, setDutyMembers, refresh)
export const adoptRosterAction = timedAction(
  "duty.arrange",
  adoptRosterInput,
  runAside("lib/day/duty/store/plan", { adoptRoster }, { writes: true }),
  refresh,
)
export const saveShiftAction = timedAction("duty.assign", saveShiftInput, saveShift, refresh)
export const dutyLeaveAction = timedAction("duty.leave", dutyLeaveInput, enterDutyLeave, refresh)
export const endDutyLeaveAction = timedAction("duty.leave_end", endDutyLeaveInput, endDutyLeave, refresh)
export const askSwapAction = timedAction("duty.swap_asked", askSwapInput, askSwap, refresh)
export const answerSwapAction = timedAction("duty.swap", answerSwapInput, answerSwap, refresh)
export const shiftNoteAction = timedAction("duty.note", shiftNoteInput, writeShiftNote, refresh)
export const takeOverAction = timedAction("duty.take_over", takeOverInput, takeOverShift, refresh)
export const officePeopleAction = timedAction(
  "duty.office_people",
  officePeopleInput,
  editPlan(addOfficePeople),
  refresh,
)
