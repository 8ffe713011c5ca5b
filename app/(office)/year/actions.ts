"use server"

import { refresh } from "next/cache"
import { formAction, timedAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { adoptAsk, followLineAsk, lineAsk, oneLineAsk, planAsk, rhythmAsk, tickAsk } from "@/lib/workflows/year/schema"
import { followLine, makeLine } from "@/lib/workflows/year/store/become"
import { deleteLine, saveLine, tickLine } from "@/lib/workflows/year/store/lines"
import { adoptProposal, savePlan, saveRhythm } from "@/lib/workflows/year/store/plan"

export const saveYearLineAction = timedAction("year.save_line", lineAsk, saveLine, refresh)
export const deleteYearLineAction = timedAction("year.delete_line", oneLineAsk, deleteLine, refresh)
export const tickYearLineAction = timedAction("year.tick_line", tickAsk, tickLine, refresh)
export const makeYearLineAction = timedAction("year.make_line", oneLineAsk, makeLine, refresh)
export const followYearLineAction = timedAction("year.follow_line", followLineAsk, followLine, refresh)
export const saveYearPlanAction = formAction("year.save", planAsk, savePlan, refresh)
export const saveRhythmAction = formAction("year.rhythm", rhythmAsk, saveRhythm, refresh)
export const adoptYearAction = formAction(
  "year.adopt",
  adoptAsk,
  async (actor, ask) => adoptProposal(actor, ask, { now: clock.now(), locale: await currentLocale() }),
  refresh,
)
