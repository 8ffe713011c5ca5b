"use server"

import { refresh } from "next/cache"
import {
  decisionAsk,
  headAsk,
  issueAsk,
  minutesAsk,
  outlineAsk,
  restoreAsk,
  signAsk,
  stepAsk,
} from "@/lib/follow-up/minutes/schema/minutes"
import { answerForDecision } from "@/lib/follow-up/minutes/store/decisions"
import { issueMinutes, signMinutes, stepMinutes } from "@/lib/follow-up/minutes/store/issue"
import { editHead, editOutline } from "@/lib/follow-up/minutes/store/outline"
import { startMinutes } from "@/lib/follow-up/minutes/store/start"
import { restoreVersion } from "@/lib/follow-up/minutes/store/text"
import { timedAction } from "@/lib/platform/action"

const again = () => refresh()

export const startMinutesAction = timedAction("minutes.create", minutesAsk, startMinutes, again)
export const minutesHeadAction = timedAction("minutes.update", headAsk, editHead, again)
export const minutesOutlineAction = timedAction("minutes.outline", outlineAsk, editOutline, again)
export const minutesDecisionAction = timedAction("minutes.decision", decisionAsk, answerForDecision, again)
export const restoreMinutesAction = timedAction("minutes.restore", restoreAsk, restoreVersion, again)
export const stepMinutesAction = timedAction("minutes.submit", stepAsk, stepMinutes, again)
export const signMinutesAction = timedAction("minutes.sign", signAsk, signMinutes, again)
export const issueMinutesAction = timedAction("minutes.send", issueAsk, issueMinutes, again)
