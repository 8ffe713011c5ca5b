import { z } from "zod"
import type { LinkedDelegate } from "@/lib/core/accounts/store/delegates"
import { channelOrder } from "@/lib/core/channels/schema"
import { chooseChannels } from "@/lib/core/channels/store"
import { answerSwapInput, askSwapInput, shiftNoteInput, takeOverInput } from "@/lib/day/duty/schema"
import { answerSwap, askSwap, takeOverShift, writeShiftNote } from "@/lib/day/duty/store/keep"
import { reportIncidentInput } from "@/lib/day/incidents/schema"
import { reportIncident } from "@/lib/day/incidents/store/log"
import { answerBulletinInput, writeBulletinInput } from "@/lib/follow-up/minutes/schema/bulletin"
import { answerBulletin, writeBulletin } from "@/lib/follow-up/minutes/store/bulletins"
import type { LinkHolder } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { delegateForm } from "@/lib/platform/delegate-form"
import { readInput } from "@/lib/platform/input"
import { reportProblemInput } from "@/lib/session/problems/schema"
import { reportProblem } from "@/lib/session/problems/store/report"
import { confirmShiftsInput, shiftInput } from "@/lib/session/shifts/schema"
import { confirmShifts, giveBackShift, takeShift } from "@/lib/session/shifts/store/sign-up"
import { answerTaskInput } from "@/lib/session/tasks/schema"
import { acceptTask } from "@/lib/session/tasks/store/work"
import {
  endorseInput,
  noticeReplyInput,
  repliesInput,
  replyLine,
  unitAgentInput,
} from "@/lib/session/unit-receipts/schema"
import { endorseLeave, setUnitAgent } from "@/lib/session/unit-receipts/store/agents"
import { replyToNotice, takeReplies } from "@/lib/session/unit-receipts/store/replies"
import { giveNameInput } from "@/lib/workflows/placeholders/schema"
import { type PlacesAnswer, placesAnswer } from "@/lib/workflows/placeholders/schema/unit-answer"
import { giveName } from "@/lib/workflows/placeholders/store/give-name"
import { answerForPlaces } from "@/lib/workflows/placeholders/store/unit-answer"

type InEvent = LinkHolder & { readonly eventId: string }

/** A form for a store that the office's pages use too. The event is that of the link. */
const staffForm = <Input, Holder extends InEvent = LinkedDelegate>(
  name: string,
  schema: z.ZodType<Input>,
  store: (actor: NoInfer<Holder>, input: Input, now: Date) => Promise<Outcome<unknown>>,
  reply = "noted",
) => {
  const take = delegateForm(`delegate.${name}`, schema, async (delegate: Holder, input) => {
    const outcome = await store(delegate, input, clock.now())
    return outcome.ok ? accept(reply) : outcome
  })
  return (delegate: Holder, fields: unknown) => take(delegate, Object.assign({}, fields, { eventId: delegate.eventId }))
}

export const DAY_FORMS = {
  "ask-swap": staffForm("ask_swap", askSwapInput, askSwap, "swapAsked"),
  "answer-swap": staffForm("answer_swap", answerSwapInput, answerSwap),
  "shift-note": staffForm("shift_note", shiftNoteInput, writeShiftNote),
  "take-over": staffForm("take_over", takeOverInput, takeOverShift, "takenOver"),
  "report-incident": staffForm(
    "report_incident",
    reportIncidentInput,
    (actor, input, now) =>
      reportIncident(
        actor,
        { ...input, planId: input.planId === "other" ? null : input.planId },
        { now, locale: actor.language },
      ),
    "incidentReported",
  ),
}

export const OWNER_FORMS = {
  "confirm-shifts": staffForm("confirm_shifts", confirmShiftsInput, confirmShifts, "shiftsConfirmed"),
  "take-shift": staffForm("take_shift", shiftInput, takeShift, "shiftTaken"),
  "give-back-shift": staffForm("give_back_shift", shiftInput, giveBackShift, "shiftGivenBack"),
  "accept-task": staffForm("accept_task", answerTaskInput, acceptTask, "tasksAccepted"),
  "report-problem": staffForm("report_problem", reportProblemInput, reportProblem, "problemReported"),
}

export const BULLETIN_FORMS = {
  "write-bulletin": staffForm("write_bulletin", writeBulletinInput, writeBulletin, "bulletinSaved"),
  "answer-bulletin": staffForm("answer_bulletin", answerBulletinInput, answerBulletin),
}

function parsed(text: unknown): unknown {
  try {
    return JSON.parse(String(text))
  } catch {
    return null
  }
}

const replyForm = <Input>(
  name: string,
  schema: z.ZodType<Input>,
  store: (actor: InEvent, input: Input, now: Date) => Promise<Outcome<unknown>>,
) => staffForm<Input, InEvent>(name, schema, store)

const sentLines = z.object({ lines: z.string(), source: z.enum(["page", "file"]).optional() })

/** A unit's own link sends these too. */
export const REPLY_FORMS = {
  "unit-reply": replyForm("unit_reply", replyLine, (actor, line, now) =>
    takeReplies(actor, { eventId: actor.eventId, lines: [line], isTyped: true }, now),
  ),
  "unit-replies": replyForm("unit_replies", sentLines, async (actor, { lines, source }, now) => {
    const input = readInput(repliesInput, { eventId: actor.eventId, lines: parsed(lines) })
    return input.ok ? takeReplies(actor, { ...input.value, isFile: source === "file" }, now) : input
  }),
  "give-name": replyForm("give_name", giveNameInput, giveName),
  "unit-places": staffForm<PlacesAnswer, InEvent>("unit_places", placesAnswer, answerForPlaces, "placesSaved"),
  "notice-reply": replyForm("notice_reply", noticeReplyInput, replyToNotice),
}

export const UNIT_FORMS = {
  ...REPLY_FORMS,
  endorse: staffForm("endorse", endorseInput, endorseLeave),
  "name-approver": staffForm("name_approver", unitAgentInput, setUnitAgent),
}

/** Its fields are named by their places: "0", "1" … */
export const channelsForm = staffForm(
  "channels",
  z
    .record(z.string(), z.string())
    .transform(({ eventId: _, ...places }) => Object.values(places).filter(Boolean))
    .pipe(channelOrder),
  (actor, channels) => chooseChannels(actor, { eventId: actor.eventId, participationIds: [], channels }),
)
