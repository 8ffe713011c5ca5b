"use server"

import { refresh } from "next/cache"
import { timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { fillProposalFor } from "@/lib/session/shifts/queries/page"
import {
  addHelpersInput,
  addHolderInput,
  adoptFillInput,
  endAwayInput,
  helperAwayInput,
  helperContactInput,
  helperInput,
  holderInput,
  rotaInput,
  saveRotaShiftInput,
  shiftInput,
  signUpSettingInput,
  writeToHelpersInput,
} from "@/lib/session/shifts/schema"
import { endAway, markAway } from "@/lib/session/shifts/store/away"
import { addHelpers, removeHelper, saveHelperContact } from "@/lib/session/shifts/store/helpers"
import { addHolder, adoptFill, removeHolder } from "@/lib/session/shifts/store/holders"
import { writeToHelpers } from "@/lib/session/shifts/store/message"
import { allowSignUp, deleteShift, saveShift, sendRota } from "@/lib/session/shifts/store/shifts"
import { confirmFor } from "@/lib/session/shifts/store/sign-up"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

const propose = runAside("lib/session/shifts/queries/page", { fillProposalFor })
const adopt = runAside("lib/session/shifts/store/holders", { adoptFill }, { writes: true })

export const saveRotaShiftAction = timedAction("shift.save", saveRotaShiftInput, saveShift, refresh)
export const deleteRotaShiftAction = timedAction("shift.delete", shiftInput, deleteShift, refresh)
export const addHolderAction = timedAction("shift.assign", addHolderInput, addHolder, refresh)
export const removeHolderAction = timedAction("shift.unassign", holderInput, removeHolder, refresh)
export const confirmForAction = timedAction("shift.confirm", holderInput, confirmFor, refresh)
export const proposeFillAction = timedAction("shift.propose", rotaInput, propose)
export const adoptFillAction = timedAction("shift.fill", adoptFillInput, adopt, refresh)
export const sendRotaAction = timedAction("shift.send", rotaInput, sendRota, refresh)
export const allowSignUpAction = timedAction("shift.sign_up", signUpSettingInput, allowSignUp, refresh)
export const addHelpersAction = timedAction("shift.add_helper", addHelpersInput, addHelpers, refresh)
export const removeHelperAction = timedAction("shift.remove_helper", helperInput, removeHelper, refresh)
export const helperContactAction = timedAction("shift.helper_contact", helperContactInput, saveHelperContact, refresh)
export const markAwayAction = timedAction("shift.away", helperAwayInput, editPlan(markAway), refresh)
export const endAwayAction = timedAction("shift.end_away", endAwayInput, endAway, refresh)
export const writeToHelpersAction = timedAction("shift.message", writeToHelpersInput, writeToHelpers, refresh)
