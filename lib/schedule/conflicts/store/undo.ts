import { turned } from "@/lib/core/meetings/rules/changes"
import { meetingStep } from "@/lib/core/meetings/schema/step"
import { turnImport } from "@/lib/core/meetings/store/import-step"
import { openMeetings } from "@/lib/core/meetings/store/open"
import { turnMeetings } from "@/lib/core/meetings/store/turn"
import { laterEntry } from "@/lib/core/undo-steps/queries/later"
import { isOfImport } from "@/lib/core/undo-steps/store/ask-import"
import type { Turn } from "@/lib/core/undo-steps/store/turn"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import { changePlan } from "./change-plan"

/** Changes of meetings, judged by the rules that refuse saving. */
export const turn: Turn = async (tx, actor, step, redo, zone) => {
  const { eventId, data } = step
  if (isOfImport(data)) {
    // An import may bring conflicts, and so may its undo.
    const opened = await openMeetings(tx, actor, eventId)
    const done = opened.ok ? await turnImport(tx, actor, opened.value, step, redo) : opened
    return done.ok ? accept({ revisions: done.value }) : done
  }
  const { meetings } = meetingStep.open(data)
  const save = changePlan(async (user: UserActor, _: { eventId: string }) => {
    const opened = await openMeetings(tx, user, eventId)
    if (!opened.ok) return opened
    const changes = redo ? meetings : meetings.map(turned)
    return turnMeetings(tx, user, opened.value, changes, step.removed, redo ? "meeting.redo" : "meeting.undo")
  })
  const saved = await save(actor, { eventId })
  if (saved.ok) return accept({ revisions: saved.value })
  const { refusal } = saved
  return refuse(refusal.code === "changed_since" ? await laterEntry(refusal, step, zone, tx) : refusal)
}
