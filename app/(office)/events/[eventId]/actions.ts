"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { unwaiveInput, waiveInput } from "@/lib/schedule/conflicts/schema/waiver"
import { unwaiveFinding, waiveFinding } from "@/lib/workflows/readiness/store/waive"

export const waiveFindingAction = formAction(
  "finding.waive",
  waiveInput,
  (actor, input) => waiveFinding(actor, input, clock.now()),
  () => refresh(),
)
export const unwaiveFindingAction = formAction("finding.unwaive", unwaiveInput, unwaiveFinding, () => refresh())
