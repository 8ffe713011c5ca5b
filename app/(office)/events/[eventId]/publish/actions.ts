"use server"

import { refresh } from "next/cache"
import { formAction, timedAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { publishInput, returnInput, versionInput } from "@/lib/session/itineraries/schema"
import { checkVersion, returnVersion, withdrawVersion } from "@/lib/workflows/publishing/store/check"
import { publishVersion } from "@/lib/workflows/publishing/store/publish"
import { previewInput, publishNowInput, submitInput } from "@/lib/workflows/review/schema"
import { previewReview } from "@/lib/workflows/review/store/preview"
import { proposeVersion, publishDraft } from "@/lib/workflows/review/store/submit"

const again = () => refresh()

export const proposeAction = formAction(
  "version.propose",
  submitInput,
  (actor, input) => proposeVersion(actor, input.eventId, input.note, clock.now(), input.checkerId, input.review),
  again,
)
export const checkAction = formAction(
  "version.check",
  versionInput,
  (actor, input) => checkVersion(actor, input.versionId, clock.now()),
  again,
)
export const returnAction = formAction(
  "version.return",
  returnInput,
  (actor, input) => returnVersion(actor, input.versionId, input.reason, clock.now()),
  again,
)
export const withdrawAction = formAction(
  "version.withdraw",
  versionInput,
  (actor, input) => withdrawVersion(actor, input.versionId),
  again,
)
export const publishAction = formAction(
  "version.publish",
  publishInput,
  (actor, input) => publishVersion(actor, input.versionId, clock.now(), input.answerBy),
  again,
)
export const publishDraftAction = timedAction("version.publish_draft", publishNowInput, publishDraft, again)
export const previewReviewAction = formAction("version.check", previewInput, async (actor, input) =>
  previewReview(actor, input, clock.now(), await currentLocale()),
)
