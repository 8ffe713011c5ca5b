"use server"

import { refresh } from "next/cache"
import { formAction, timedAction } from "@/lib/platform/action"
import { loadSignUpChoices } from "@/lib/schedule/conflicts/queries/sign-up-choices"
import { changeSignUpInput, optionInput, takeOffInput } from "@/lib/schedule/conflicts/schema/person-fix"
import { changeSignUp, takeOffSession } from "@/lib/schedule/conflicts/store/fix-person"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

export const takeOffSessionAction = formAction("meeting.takeOff", takeOffInput, editPlan(takeOffSession), () =>
  refresh(),
)
export const changeSignUpAction = timedAction("people.signUp", changeSignUpInput, editPlan(changeSignUp), refresh)
export const signUpChoicesAction = formAction("people.choices", optionInput, loadSignUpChoices)
