import type { ReactElement, ReactNode } from "react"
import { UntoldProvider } from "@/components/session/tasks/untold-note"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { loadUnaddressedTaskIds, loadUnmailedTaskIds } from "@/lib/session/tasks/queries/unaddressed"
import { loadUntoldOwners } from "@/lib/workflows/by-hand/queries/list"
import { LineButtons } from "../../../today/untold/line-buttons"
import { sendTaskNowAction } from "./actions"

/** Makes the task lists inside it mark owners who have not been told. Callers check access to the event. */
export async function UntoldOwners({
  eventId,
  maySend,
  children,
}: {
  eventId: string
  maySend: boolean
  children: ReactNode
}): Promise<ReactElement> {
  const actor = await requireActor()
  const [lines, pendingIds, unmailedIds] = await Promise.all([
    loadUntoldOwners(actor, clock.now(), eventId),
    loadUnaddressedTaskIds(eventId),
    loadUnmailedTaskIds(eventId),
  ])
  const buttons = Object.fromEntries(
    lines.flatMap(({ round, participationId, name, heard }) => {
      const keys = heard.filter(({ part }) => part === "tasks").map(({ key }) => `${participationId} ${key}`)
      return (keys.length > 0 ? keys : [participationId]).map((key) => [
        key,
        <LineButtons key={key} compact round={round} participationId={participationId} who={name} phone="" />,
      ])
    }),
  )
  return (
    <UntoldProvider {...{ buttons, pendingIds, unmailedIds }} sendNow={maySend ? sendTaskNowAction : undefined}>
      {children}
    </UntoldProvider>
  )
}
