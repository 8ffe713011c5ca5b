"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { proposeAsk, publishAsk, returnAsk, versionAsk } from "@/lib/session/itineraries/schema"
import { checkVersion, returnVersion, withdrawVersion } from "@/lib/workflows/publishing/store/check"
import { proposeVersion } from "@/lib/workflows/publishing/store/propose"
import { publishVersion } from "@/lib/workflows/publishing/store/publish"

const again = () => refresh()

export const proposeAction = formAction(
  "version.propose",
  proposeAsk,
  (actor, ask) => proposeVersion(actor, ask.eventId, ask.note, clock.now(), ask.checkerId),
  again,
)
export const checkAction = formAction(
  "version.check",
  versionAsk,
  (actor, ask) => checkVersion(actor, ask.versionId, clock.now()),
  again,
)
export const returnAction = formAction(
  "version.return",
  returnAsk,
  (actor, ask) => returnVersion(actor, ask.versionId, ask.reason, clock.now()),
  again,
)
export const withdrawAction = formAction(
  "version.withdraw",
  versionAsk,
  (actor, ask) => withdrawVersion(actor, ask.versionId),
  again,
)
export const publishAction = formAction(
  "version.publish",
  publishAsk,
  (actor, ask) => publishVersion(actor, ask.versionId, clock.now(), ask.answerBy),
  again,
)
