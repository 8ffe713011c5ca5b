import type { ReactNode } from "react"
import { PageUndo } from "@/components/core/undo/undo-buttons"
import { OFFICE_ID } from "@/lib/core/events/schema"
import type { StepArea } from "@/lib/core/undo-steps/schema"
import { requireActor } from "@/lib/platform/auth"
import { rowStepsFor } from "@/lib/workflows/undo/queries/list"
import { undoOrRedoAction } from "../events/[eventId]/history/actions"

/** Undo, redo and the way to the history, for the head of a page. Without `eventId` the area is the office's. */
export async function StepButtons({
  area,
  eventId = OFFICE_ID,
}: {
  area: StepArea
  eventId?: string
}): Promise<ReactNode> {
  const read = await rowStepsFor(await requireActor(), area, eventId)
  return read && <PageUndo eventId={eventId} read={read} turn={undoOrRedoAction} />
}
