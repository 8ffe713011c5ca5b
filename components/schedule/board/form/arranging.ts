import type { MeetingPlan, WaitsFor } from "@/lib/core/meetings/schema"

/** The conditions for arranging a meeting, as form values. */
export type Arranging = {
  minutes: number | null
  equipment: string[]
  allowedDays: string[]
  waitsFor: WaitsFor[]
  pinned: boolean
}

/** `meetings`: the existing ones. Deleted meetings are removed from those to wait for. */
export const arrangingOf = (meeting: MeetingPlan | null, meetings: readonly MeetingPlan[]): Arranging => ({
  minutes: meeting?.minutes ?? null,
  equipment: [...(meeting?.equipment ?? [])],
  allowedDays: [...(meeting?.allowedDays ?? [])],
  waitsFor: (meeting?.waitsFor ?? []).filter((wait) => meetings.some((other) => other.id === wait.meetingId)),
  pinned: meeting?.pinned ?? false,
})
