"use server"

import { refresh } from "next/cache"
import { changeSignUpInput } from "@/lib/core/guest-list/schema"
import { changeSignUp } from "@/lib/core/guest-list/store/change-sign-up"
import { formAction, timedAction } from "@/lib/platform/action"
import { loadSignUpChoices } from "@/lib/schedule/conflicts/queries/sign-up-choices"
import { optionInput, takeOffInput } from "@/lib/schedule/conflicts/schema/person-fix"
import { takeOffSession } from "@/lib/schedule/conflicts/store/fix-person"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

export const takeOffSessionAction = formAction("meeting.takeOff", takeOffInput, editPlan(takeOffSession), () =>
  refresh(),
)
export const changeSignUpAction = timedAction("people.signUp", changeSignUpInput, editPlan(changeSignUp), refresh)
export const signUpChoicesAction = formAction("people.choices", optionInput, loadSignUpChoices)
