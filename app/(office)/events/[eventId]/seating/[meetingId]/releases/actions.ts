"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import {
  checkReleaseInput,
  decideReleaseInput,
  releaseInput,
  returnReleaseInput,
  submitReleaseInput,
} from "@/lib/seating/schema/release"
import { checkRelease, returnRelease, submitRelease, withdrawRelease } from "@/lib/seating/store/release"
import { approveRelease } from "@/lib/workflows/publishing/store/release"

const again = () => refresh()

export const submitReleaseAction = formAction(
  "release.submit",
  submitReleaseInput,
  (actor, input) => submitRelease(actor, input, clock.now()),
  again,
)
export const checkReleaseAction = formAction(
  "release.check",
  checkReleaseInput,
  (actor, input) => checkRelease(actor, input, clock.now()),
  again,
)
export const approveReleaseAction = formAction(
  "release.approve",
  decideReleaseInput,
  (actor, input) => approveRelease(actor, input, clock.now()),
  again,
)
export const returnReleaseAction = formAction(
  "release.return",
  returnReleaseInput,
  (actor, input) => returnRelease(actor, input, clock.now()),
  again,
)
export const withdrawReleaseAction = formAction(
  "release.withdraw",
  releaseInput,
  (actor, input) => withdrawRelease(actor, input.releaseId),
  again,
)
