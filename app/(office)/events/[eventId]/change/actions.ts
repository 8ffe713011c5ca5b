"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { versionInput } from "@/lib/session/itineraries/schema"
import { checkAfterInput, confirmChangeInput, undoChangeInput } from "@/lib/workflows/late-change/schema"
import { confirmChange } from "@/lib/workflows/late-change/store/confirm"
import { undoChange } from "@/lib/workflows/late-change/store/undo"
import { checkAfterwards } from "@/lib/workflows/publishing/store/check-after"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"

export const confirmChangeAction = formAction("change.confirm", confirmChangeInput, async (actor, input) =>
  confirmChange(actor, input, clock.now(), await currentLocale()),
)
export const checkAfterAction = formAction(
  "version.check_after",
  checkAfterInput,
  (actor, input) => checkAfterwards(actor, input, clock.now()),
  () => refresh(),
)
export const undoChangeAction = formAction(
  "change.undo",
  undoChangeInput,
  async (actor, input) => undoChange(actor, input, clock.now(), await currentLocale()),
  () => refresh(),
)
export const confirmUrgentAction = formAction(
  "version.confirm_urgent",
  versionInput,
  (actor, input) => confirmUrgent(actor, input.versionId, clock.now()),
  () => refresh(),
)
