"use server"

import { refresh } from "next/cache"
import { periodInput, returnInput } from "@/lib/core/presence/schema"
import { formAction, timedAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { versionInput } from "@/lib/session/itineraries/schema"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { previewReturn } from "@/lib/workflows/editing/store/preview-return"
import { changeInput, checkAfterInput, undoChangeInput } from "@/lib/workflows/late-change/schema"
import { returnToWork } from "@/lib/workflows/late-change/store/record-return"
import { reportChange } from "@/lib/workflows/late-change/store/report"
import { undoChange } from "@/lib/workflows/late-change/store/undo"
import { checkAfterwards } from "@/lib/workflows/publishing/store/check-after"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"

export const reportChangeAction = timedAction("change.confirm", changeInput, editPlan(reportChange))
export const previewReturnAction = timedAction("presence.preview_return", periodInput, previewReturn)
export const recordReturnAction = timedAction("presence.return", returnInput, editPlan(returnToWork), () => refresh())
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
