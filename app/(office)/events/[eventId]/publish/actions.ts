"use server"

import { refresh } from "next/cache"
import { formAction, timedAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import {
  proposeInput,
  publishDraftInput,
  publishInput,
  returnInput,
  versionInput,
} from "@/lib/session/itineraries/schema"
import { checkVersion, returnVersion, withdrawVersion } from "@/lib/workflows/publishing/store/check"
import { proposeVersion } from "@/lib/workflows/publishing/store/propose"
import { publishDraft, publishVersion } from "@/lib/workflows/publishing/store/publish"

const again = () => refresh()

export const proposeAction = formAction(
  "version.propose",
  proposeInput,
  (actor, input) => proposeVersion(actor, input.eventId, input.note, clock.now(), input.checkerId),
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
export const publishDraftAction = timedAction("version.publish_draft", publishDraftInput, publishDraft, again)
