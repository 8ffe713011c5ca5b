import { z } from "zod"
import type { LinkedDelegate } from "@/lib/core/accounts/store/delegates"
import { channelOrder } from "@/lib/core/channels/schema"
import { chooseChannels } from "@/lib/core/channels/store"
import { answerSwapAsk, askSwapAsk, shiftNoteAsk, takeOverAsk } from "@/lib/day/duty/schema"
import { answerSwap, askSwap, takeOverShift, writeShiftNote } from "@/lib/day/duty/store/keep"
import { reportIncidentAsk } from "@/lib/day/incidents/schema"
import { reportIncident } from "@/lib/day/incidents/store/log"
import { answerBulletinAsk, writeBulletinAsk } from "@/lib/follow-up/minutes/schema/bulletin"
import { answerBulletin, writeBulletin } from "@/lib/follow-up/minutes/store/bulletins"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { delegateForm } from "@/lib/platform/delegate-form"
import { readInput } from "@/lib/platform/input"
import { endorseAsk, noticeReplyAsk, repliesAsk, replyLine, unitAgentAsk } from "@/lib/session/unit-receipts/schema"
import { endorseLeave, setUnitAgent } from "@/lib/session/unit-receipts/store/agents"
import { replyToNotice, takeReplies } from "@/lib/session/unit-receipts/store/replies"

/** A form for a store that the office's pages use too. The event is that of the link. */
const staffForm = <Ask>(
  name: string,
  schema: z.ZodType<Ask>,
  store: (actor: LinkedDelegate, ask: Ask, now: Date) => Promise<Outcome<unknown>>,
  reply = "noted",
) => {
  const take = delegateForm(`delegate.${name}`, schema, async (delegate: LinkedDelegate, ask) => {
    const outcome = await store(delegate, ask, clock.now())
    return outcome.ok ? accept(reply) : outcome
  })
  return (delegate: LinkedDelegate, fields: unknown) =>
    take(delegate, Object.assign({}, fields, { eventId: delegate.eventId }))
}

export const DAY_FORMS = {
  "ask-swap": staffForm("ask_swap", askSwapAsk, askSwap, "swapAsked"),
  "answer-swap": staffForm("answer_swap", answerSwapAsk, answerSwap),
  "shift-note": staffForm("shift_note", shiftNoteAsk, writeShiftNote),
  "take-over": staffForm("take_over", takeOverAsk, takeOverShift, "takenOver"),
  "report-incident": staffForm(
    "report_incident",
    reportIncidentAsk,
    (actor, ask, now) =>
      reportIncident(
        actor,
        { ...ask, planId: ask.planId === "other" ? null : ask.planId },
        { now, locale: actor.language },
      ),
    "incidentReported",
  ),
}

export const BULLETIN_FORMS = {
  "write-bulletin": staffForm("write_bulletin", writeBulletinAsk, writeBulletin, "bulletinSaved"),
  "answer-bulletin": staffForm("answer_bulletin", answerBulletinAsk, answerBulletin),
}

function parsed(text: unknown): unknown {
  try {
    return JSON.parse(String(text))
  } catch {
    return null
  }
}

export const UNIT_FORMS = {
  "unit-reply": staffForm("unit_reply", replyLine, (actor, line, now) =>
    takeReplies(actor, { eventId: actor.eventId, lines: [line] }, now),
  ),
  "unit-replies": staffForm("unit_replies", z.object({ lines: z.string() }), async (actor, { lines }, now) => {
    const ask = readInput(repliesAsk, { eventId: actor.eventId, lines: parsed(lines) })
    return ask.ok ? takeReplies(actor, ask.value, now) : ask
  }),
  "notice-reply": staffForm("notice_reply", noticeReplyAsk, replyToNotice),
  endorse: staffForm("endorse", endorseAsk, endorseLeave),
  "name-approver": staffForm("name_approver", unitAgentAsk, setUnitAgent),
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
