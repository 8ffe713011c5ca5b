"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { inviteInput, questionInput, replyFormInput } from "@/lib/core/guest-list/schema"
import { invitePeople, saveReplyForm } from "@/lib/core/guest-list/store/form"
import { deleteQuestion, saveQuestion } from "@/lib/core/guest-list/store/questions"
import { timedAction } from "@/lib/platform/action"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

const oneQuestion = z.object({ eventId: idInput, id: idInput })

export const saveReplyFormAction = timedAction("people.form", replyFormInput, editPlan(saveReplyForm), () => refresh())
export const inviteAction = timedAction("people.invite", inviteInput, editPlan(invitePeople), () => refresh())
export const saveQuestionAction = timedAction("people.question", questionInput, editPlan(saveQuestion), () => refresh())
export const deleteQuestionAction = timedAction("people.question_delete", oneQuestion, editPlan(deleteQuestion), () =>
  refresh(),
)
