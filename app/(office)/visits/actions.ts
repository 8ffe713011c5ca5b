"use server"

import { refresh } from "next/cache"
import {
  addPeopleAsk,
  askApprovalAsk,
  cancelRideAsk,
  cancelVisitAsk,
  createVisitAsk,
  decideVisitAsk,
  editGuestAsk,
  letterAsk,
  paperApprovalAsk,
  removeStopAsk,
  settleVisitAsk,
  shareVisitAsk,
  standardAsk,
  standardKey,
  stopAsk,
  updateVisitAsk,
  visitAsk,
  visitPersonAsk,
  visitRideAsk,
  visitRoomAsk,
} from "@/lib/logistics/visits/schema/asks"
import {
  askApproval,
  decideVisit,
  enterPaperApproval,
  settleVisit,
  withdrawApproval,
} from "@/lib/logistics/visits/store/approval"
import { removeLetter, saveLetter } from "@/lib/logistics/visits/store/letter"
import { cancelVisitRide, removeVisitRoom, saveVisitRide, saveVisitRoom } from "@/lib/logistics/visits/store/logistics"
import { addVisitPeople, editGuest, removeVisitPerson } from "@/lib/logistics/visits/store/people"
import { removeStop, saveStop } from "@/lib/logistics/visits/store/programme"
import { removeStandard, saveStandard } from "@/lib/logistics/visits/store/standards"
import { cancelVisit, createVisit, deleteVisit, shareVisit, updateVisit } from "@/lib/logistics/visits/store/visit"
import { timedAction } from "@/lib/platform/action"

export const createVisitAction = timedAction("visit.create", createVisitAsk, createVisit)
export const updateVisitAction = timedAction("visit.update", updateVisitAsk, updateVisit, refresh)
export const cancelVisitAction = timedAction("visit.cancel", cancelVisitAsk, cancelVisit, refresh)
export const deleteVisitAction = timedAction("visit.delete", visitAsk, deleteVisit)
export const shareVisitAction = timedAction("visit.share", shareVisitAsk, shareVisit, refresh)
export const saveVisitLetterAction = timedAction("visit.letter", letterAsk, saveLetter, refresh)
export const removeVisitLetterAction = timedAction("visit.removeLetter", visitAsk, removeLetter, refresh)
export const addVisitPeopleAction = timedAction("visit.addPeople", addPeopleAsk, addVisitPeople, refresh)
export const editVisitGuestAction = timedAction("visit.editGuest", editGuestAsk, editGuest, refresh)
export const removeVisitPersonAction = timedAction("visit.removePerson", visitPersonAsk, removeVisitPerson, refresh)
export const saveVisitStopAction = timedAction("visit.stop", stopAsk, saveStop, refresh)
export const removeVisitStopAction = timedAction("visit.removeStop", removeStopAsk, removeStop, refresh)
export const saveVisitRoomAction = timedAction("visit.room", visitRoomAsk, saveVisitRoom, refresh)
export const removeVisitRoomAction = timedAction("visit.removeRoom", visitPersonAsk, removeVisitRoom, refresh)
export const saveVisitRideAction = timedAction("visit.ride", visitRideAsk, saveVisitRide, refresh)
export const cancelVisitRideAction = timedAction("visit.cancelRide", cancelRideAsk, cancelVisitRide, refresh)
export const askVisitApprovalAction = timedAction("visit.propose", askApprovalAsk, askApproval, refresh)
export const decideVisitAction = timedAction("visit.decide", decideVisitAsk, decideVisit, refresh)
export const paperApprovalAction = timedAction("visit.paperApproval", paperApprovalAsk, enterPaperApproval, refresh)
export const withdrawVisitApprovalAction = timedAction("visit.withdraw", visitAsk, withdrawApproval, refresh)
export const settleVisitAction = timedAction("visit.settle", settleVisitAsk, settleVisit, refresh)
export const saveReceptionStandardAction = timedAction("visit.standard", standardAsk, saveStandard, refresh)
export const removeReceptionStandardAction = timedAction("visit.removeStandard", standardKey, removeStandard, refresh)
