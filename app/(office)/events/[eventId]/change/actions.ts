"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { versionAsk } from "@/lib/session/itineraries/schema"
import { checkAfterAsk, confirmChangeAsk, undoChangeAsk } from "@/lib/workflows/late-change/schema"
import { confirmChange } from "@/lib/workflows/late-change/store/confirm"
import { undoChange } from "@/lib/workflows/late-change/store/undo"
import { checkAfterwards } from "@/lib/workflows/publishing/store/check-after"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"

export const confirmChangeAction = formAction("change.confirm", confirmChangeAsk, async (actor, ask) =>
  confirmChange(actor, ask, clock.now(), await currentLocale()),
)
export const checkAfterAction = formAction(
  "version.check_after",
  checkAfterAsk,
  (actor, ask) => checkAfterwards(actor, ask, clock.now()),
  () => refresh(),
)
export const undoChangeAction = formAction(
  "change.undo",
  undoChangeAsk,
  async (actor, ask) => undoChange(actor, ask, clock.now(), await currentLocale()),
  () => refresh(),
)
export const confirmUrgentAction = formAction(
  "version.confirm_urgent",
  versionAsk,
  (actor, ask) => confirmUrgent(actor, ask.versionId, clock.now()),
  () => refresh(),
)
