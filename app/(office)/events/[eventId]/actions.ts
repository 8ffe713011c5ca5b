"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { unwaiveAsk, waiveAsk } from "@/lib/schedule/conflicts/schema/waiver"
import { unwaiveFinding, waiveFinding } from "@/lib/workflows/readiness/store/waive"

export const waiveFindingAction = formAction(
  "finding.waive",
  waiveAsk,
  (actor, ask) => waiveFinding(actor, ask, clock.now()),
  () => refresh(),
)
export const unwaiveFindingAction = formAction("finding.unwaive", unwaiveAsk, unwaiveFinding, () => refresh())
