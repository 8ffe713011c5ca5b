import { accountInputs } from "./inputs-accounts"
import { busAndMealInputs } from "./inputs-buses"
import { carAccountInputs } from "./inputs-car-accounts"
import { carInputs } from "./inputs-cars"
import { commandInputs } from "./inputs-command"
import { coverageInputs } from "./inputs-coverage"
import { dayInputs } from "./inputs-day"
import { deputyRecordInputs } from "./inputs-deputy-record"
import { directoryInputs } from "./inputs-directory"
import { followUpInputs } from "./inputs-follow-up"
import { lodgingInputs } from "./inputs-lodging"
import { materialInputs } from "./inputs-materials"
import { meetingInputs } from "./inputs-meetings"
import { minutesInputs } from "./inputs-minutes"
import { neighbourInputs } from "./inputs-neighbours"
import { noticeInputs } from "./inputs-notices"
import { otherInputs } from "./inputs-others"
import { peopleInputs } from "./inputs-people"
import { readinessInputs } from "./inputs-readiness"
import { replyInputs } from "./inputs-replies"
import { roomInputs } from "./inputs-rooms"
import { seatingInputs } from "./inputs-seating"
import { smallMeetingInputs } from "./inputs-small-meetings"
import { startInputs } from "./inputs-start"
import { suggestionInputs } from "./inputs-suggestions"
import { veteranInputs } from "./inputs-veterans"
import { visitInputs } from "./inputs-visits"
import { webhookInputs } from "./inputs-webhooks"
import { yearInputs } from "./inputs-year"
import type { Visitor } from "./world"

/**
 * How an action is tried by tests/store/app/actions.test.ts: with an input that is right for the seeded event (world.ts), by
 * everybody who may not. A new action needs one line in one of the inputs-*.ts files, named like the action.
 */
export type Trial = {
  readonly input: unknown
  /** Visitors who are allowed after all (venues belong to the office, not to one event). */
  readonly allowedFor?: readonly Visitor[]
  /** Refusals an administrator may meet although the input is right (the state of the seeded event). */
  readonly mayRefuse?: readonly string[]
  /**
   * "session" (the usual): asks for a signed-in user. "token": guarded
   * by a one-time token; the input holds a wrong one. "own": works on the visitor's own account only.
   */
  readonly guard?: "session" | "token" | "own"
}

export const ACTION_INPUTS: Readonly<Record<string, Trial>> = {
  ...accountInputs,
  ...peopleInputs,
  ...carInputs,
  ...deputyRecordInputs,
  ...directoryInputs,
  ...lodgingInputs,
  ...veteranInputs,
  ...replyInputs,
  ...suggestionInputs,
  ...followUpInputs,
  ...meetingInputs,
  ...materialInputs,
  ...minutesInputs,
  ...seatingInputs,
  ...roomInputs,
  ...smallMeetingInputs,
  ...visitInputs,
  ...yearInputs,
  ...otherInputs,
  ...dayInputs,
  ...readinessInputs,
  ...startInputs,
  ...busAndMealInputs,
  ...carAccountInputs,
  ...commandInputs,
  ...coverageInputs,
  ...noticeInputs,
  ...webhookInputs,
  ...neighbourInputs,
}
