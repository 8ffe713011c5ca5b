import { stateOfEvent } from "@/lib/core/presence/queries/event-state"
import { groupedBy } from "@/lib/kernel/grouped"
import { finishKeyTasks } from "@/lib/session/tasks/store/auto-finish"
import { materialsOf } from "../queries/materials"
import { countLacking, hasReached, isReadable } from "../rules/standing"

/** The meetings whose papers are all handed out or, if they are only read on screen, open. Printing is not enough. */
async function findSuppliedMeetings(eventId: string, now: Date): Promise<(string | null)[]> {
  const handedOut = [...groupedBy(await materialsOf(eventId), ({ meetingId }) => meetingId)].filter(([, papers]) =>
    papers.every((paper) => (paper.form === "screen" ? isReadable(paper, now) : hasReached(paper, "handedOut"))),
  )
  if (handedOut.length === 0) return []
  const state = await stateOfEvent(eventId)
  return handedOut.filter(([, papers]) => countLacking(papers, state) === 0).map(([meetingId]) => meetingId)
}

export const finishMaterialTasks = (now: Date): Promise<void> =>
  finishKeyTasks("MATERIALS", (eventId) => findSuppliedMeetings(eventId, now), now)
