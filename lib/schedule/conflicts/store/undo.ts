import { turned } from "@/lib/core/meetings/rules/changes"
import { meetingStep } from "@/lib/core/meetings/schema/step"
import { turnImport } from "@/lib/core/meetings/store/import-step"
import { openMeetings } from "@/lib/core/meetings/store/open"
import { turnMeetings } from "@/lib/core/meetings/store/turn"
import { laterEntry } from "@/lib/core/undo-steps/queries/later"
import { isOfImport } from "@/lib/core/undo-steps/store/ask-import"
import type { Turn } from "@/lib/core/undo-steps/store/turn"
import { accept, refuse } from "@/lib/kernel/outcome"

/** Undoes or redoes a change of meetings. */
export const turn: Turn = async (tx, actor, step, redo, zone) => {
  const { eventId, data } = step
  const opened = await openMeetings(tx, actor, eventId)
  if (!opened.ok) return opened
  if (isOfImport(data)) {
    const done = await turnImport(tx, actor, opened.value, step, redo)
    return done.ok ? accept({ revisions: done.value }) : done
  }
  const { meetings } = meetingStep.open(data)
  const changes = redo ? meetings : meetings.map(turned)
  const saved = await turnMeetings(
    tx,
    actor,
    opened.value,
    changes,
    step.removed,
    redo ? "meeting.redo" : "meeting.undo",
  )
  if (saved.ok) return accept({ revisions: saved.value })
  const { refusal } = saved
  return refuse(refusal.code === "changed_since" ? await laterEntry(refusal, step, zone, tx) : refusal)
}
