"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { inviteInput, questionInput, replyFormInput } from "@/lib/core/guest-list/schema"
import { invitePeople, saveReplyForm } from "@/lib/core/guest-list/store/form"
import { deleteQuestion, saveQuestion } from "@/lib/core/guest-list/store/questions"
import { timedAction } from "@/lib/platform/action"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { decideRegistrationsInput, registrationSettingsInput } from "@/lib/workflows/registration/schema"
import { decideRegistrations } from "@/lib/workflows/registration/store/admit"
import { saveRegistrationSettings } from "@/lib/workflows/registration/store/settings"

const oneQuestion = z.object({ eventId: idInput, id: idInput })

export const saveReplyFormAction = timedAction("people.form", replyFormInput, editPlan(saveReplyForm), () => refresh())
export const inviteAction = timedAction("people.invite", inviteInput, editPlan(invitePeople), () => refresh())
export const saveQuestionAction = timedAction("people.question", questionInput, editPlan(saveQuestion), () => refresh())
export const deleteQuestionAction = timedAction("people.question_delete", oneQuestion, editPlan(deleteQuestion), () =>
  refresh(),
)
export const saveRegistrationAction = timedAction(
  "registration.settings",
  registrationSettingsInput,
  editPlan(saveRegistrationSettings),
  () => refresh(),
)
export const decideRegistrationsAction = timedAction(
  "registration.decide",
  decideRegistrationsInput,
  editPlan(decideRegistrations),
  () => refresh(),
)
