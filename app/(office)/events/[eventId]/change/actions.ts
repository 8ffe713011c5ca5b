"use server"

import { refresh } from "next/cache"
import { formAction, timedAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { versionInput } from "@/lib/session/itineraries/schema"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { changeInput, checkAfterInput, undoChangeInput } from "@/lib/workflows/late-change/schema"
import { reportChange } from "@/lib/workflows/late-change/store/report"
import { undoChange } from "@/lib/workflows/late-change/store/undo"
import { checkAfterwards } from "@/lib/workflows/publishing/store/check-after"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"

export const reportChangeAction = timedAction("change.confirm", changeInput, editPlan(reportChange))
export const checkAfterAction = formAction(
  "version.check_after",
  checkAfterInput,
  (actor, input) => checkAfterwards(actor, input, clock.now()),
  () => refresh(),
)
export const undoChangeAction = timedAction("change.undo", undoChangeInput, editPlan(undoChange), () => refresh())
export const confirmUrgentAction = formAction(
  "version.confirm_urgent",
  versionInput,
  (actor, input) => confirmUrgent(actor, input.versionId, clock.now()),
  () => refresh(),
)
