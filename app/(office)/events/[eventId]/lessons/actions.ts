"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { carryInput, decideLessonInput, keepLessonInput } from "@/lib/workflows/lessons/schema"
import { carryLessons } from "@/lib/workflows/lessons/store/carry"
import { decideLesson } from "@/lib/workflows/lessons/store/decide"

const moment = async () => ({ now: clock.now(), locale: await currentLocale() })

export const decideLessonAction = formAction(
  "lesson.decide",
  decideLessonInput,
  async (actor, input) => decideLesson(actor, input, await moment()),
  refresh,
)
export const keepLessonAction = formAction(
  "lesson.keep",
  keepLessonInput,
  async (actor, input) => decideLesson(actor, input, await moment()),
  refresh,
)
export const carryLessonsAction = formAction("lesson.carry", carryInput, editPlan(carryLessons), refresh)
