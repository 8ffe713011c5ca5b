"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { previewHolidayNotice } from "@/lib/workflows/holidays/queries"
import { noticeAsk, removeNoticeAsk } from "@/lib/workflows/holidays/schema"
import { enterHolidayNotice, removeHolidayNotice } from "@/lib/workflows/holidays/store"

export const previewHolidayNoticeAction = formAction("office.preview_holidays", noticeAsk, (actor, ask) =>
  previewHolidayNotice(actor, ask, clock.now()),
)
export const enterHolidayNoticeAction = formAction(
  "office.enter_holidays",
  noticeAsk,
  (actor, ask) => enterHolidayNotice(actor, ask, clock.now()),
  () => refresh(),
)
export const removeHolidayNoticeAction = formAction(
  "office.remove_holidays",
  removeNoticeAsk,
  (actor, ask) => removeHolidayNotice(actor, ask, clock.now()),
  () => refresh(),
)
