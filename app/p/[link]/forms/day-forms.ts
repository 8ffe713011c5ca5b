import type { z } from "zod"
import type { LinkedDelegate } from "@/lib/accounts/store/delegates"
import { answerSwapAsk, askSwapAsk, shiftNoteAsk, takeOverAsk } from "@/lib/duty/schema"
import { answerSwap, askSwap, takeOverShift, writeShiftNote } from "@/lib/duty/store/keep"
import { reportIncidentAsk } from "@/lib/incidents/schema"
import { reportIncident } from "@/lib/incidents/store/log"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { delegateForm } from "@/lib/platform/delegate-form"

/** A form for a store that the office's pages use too. The event is that of the link. */
const staffForm = <Ask>(
  name: string,
  schema: z.ZodType<Ask>,
  store: (actor: LinkedDelegate, ask: Ask, now: Date) => Promise<Outcome<unknown>>,
  said = "noted",
) => {
  const take = delegateForm(`delegate.${name}`, schema, async (delegate: LinkedDelegate, ask) => {
    const outcome = await store(delegate, ask, clock.now())
    return outcome.ok ? accept(said) : outcome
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
