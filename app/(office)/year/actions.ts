"use server"

import { refresh } from "next/cache"
import { formAction, timedAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { copyEvent } from "@/lib/workflows/event-file/store/import"
import {
  adoptInput,
  countTopicInput,
  followLineInput,
  lineInput,
  oneLineInput,
  planInput,
  rhythmInput,
  tickInput,
} from "@/lib/workflows/year/schema"
import { followLine, makeLine } from "@/lib/workflows/year/store/become"
import { countTopic, deleteLine, saveLine, tickLine } from "@/lib/workflows/year/store/lines"
import { adoptProposal, savePlan, saveRhythm } from "@/lib/workflows/year/store/plan"

export const saveYearLineAction = timedAction("year.save_line", lineInput, saveLine, refresh)
export const deleteYearLineAction = timedAction("year.delete_line", oneLineInput, deleteLine, refresh)
export const tickYearLineAction = timedAction("year.tick_line", tickInput, tickLine, refresh)
export const countYearTopicAction = timedAction("year.count_topic", countTopicInput, countTopic, refresh)
export const makeYearLineAction = timedAction(
  "year.make_line",
  oneLineInput,
  editPlan((actor, input, now) => makeLine(actor, input, now, copyEvent)),
  refresh,
)
export const followYearLineAction = timedAction("year.follow_line", followLineInput, followLine, refresh)
export const saveYearPlanAction = formAction("year.save", planInput, savePlan, refresh)
export const saveRhythmAction = formAction("year.rhythm", rhythmInput, saveRhythm, refresh)
export const adoptYearAction = formAction(
  "year.adopt",
  adoptInput,
  async (actor, input) => adoptProposal(actor, input, { now: clock.now(), locale: await currentLocale() }),
  refresh,
)
