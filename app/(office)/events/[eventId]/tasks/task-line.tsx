import type { ReactElement } from "react"
import { QuickAdd } from "@/components/session/tasks/quick-add"
import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { clock } from "@/lib/platform/clock"
import { loadTaskMeetings } from "@/lib/session/tasks/queries/tasks"
import { createTaskAction } from "./actions"

/** The line that adds a task, at the top of a panel. Callers check permissions. */
export async function TaskLine({ event }: { event: EventHead }): Promise<ReactElement> {
  const [leadGround, meetings] = await Promise.all([leadContextOf(event), loadTaskMeetings(event.id)])
  const scene = { eventId: event.id, assembly: assemblyOf(event), zone: event.zone, now: clock.now() }
  return (
    <div className="border-line-2 border-b px-4 py-3">
      <QuickAdd scene={{ ...scene, leadGround, meetings, actions: { create: createTaskAction } }} />
    </div>
  )
}
