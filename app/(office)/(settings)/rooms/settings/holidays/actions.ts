"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { previewHolidayNotice } from "@/lib/workflows/holidays/queries"
import { noticeInput, removeNoticeInput } from "@/lib/workflows/holidays/schema"
import { enterHolidayNotice, removeHolidayNotice } from "@/lib/workflows/holidays/store"

export const previewHolidayNoticeAction = formAction("office.preview_holidays", noticeInput, (actor, input) =>
  previewHolidayNotice(actor, input, clock.now()),
)
export const enterHolidayNoticeAction = formAction(
  "office.enter_holidays",
  noticeInput,
  editPlan((actor, input) => enterHolidayNotice(actor, input, clock.now())),
  () => refresh(),
)
export const removeHolidayNoticeAction = formAction(
  "office.remove_holidays",
  removeNoticeInput,
  editPlan((actor, input) => removeHolidayNotice(actor, input, clock.now())),
  () => refresh(),
)
