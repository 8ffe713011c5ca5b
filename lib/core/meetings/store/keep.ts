import type { MadeStep, StepWords } from "@/lib/core/undo-steps/schema"
import { recordUndoStep } from "@/lib/core/undo-steps/store/record"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { touchedBy } from "../rules/changes"
import { dropUnnamedSpeakers } from "./link-people"
import type { OpenedMeetings } from "./open"

/**
 * Records how the changes made so far are taken back. `subject`: the id of the meeting that names the step. Call this at the
 * end of a change of meetings.
 */
export async function keepMeetings(
  tx: Tx,
  actor: Actor,
  opened: OpenedMeetings,
  code: StepWords["code"],
  subject: string,
): Promise<MadeStep> {
  await dropUnnamedSpeakers(tx, actor, opened)
  const meetings = opened.takeChanges()
  const main = meetings.find(({ id }) => id === subject) ?? meetings[0]
  if (!main) return null
  const { from = null, to = null, roomId } = main.after ?? {}
  const room = roomId && code === "meeting_moved" ? ((await opened.roomName(roomId)) ?? "") : ""
  return recordUndoStep(tx, actor, {
    eventId: opened.event.id,
    area: "meetings",
    words: { code, title: main.title, from, to, room, count: meetings.length },
    touched: meetings.flatMap(touchedBy),
    data: { meetings },
  })
}
