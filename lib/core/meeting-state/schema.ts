import type { Interval } from "@/lib/kernel/interval"

/** 未开始, 入场签到, 进行中, 已散会, and 重新开启 after that. */
export const MEETING_PHASES = ["notBegun", "doorsOpen", "inSession", "closed", "reopened"] as const
export type MeetingPhase = (typeof MEETING_PHASES)[number]

/** What was recorded of a meeting. Rules that refuse go by this; screens show `phaseAt`. */
export type MeetingState = {
  readonly phase: MeetingPhase
  /** Milliseconds since the epoch; 0 for a meeting that has not begun. */
  readonly since: number
  /** Why it was opened again, or "". */
  readonly reason: string
}

export const NO_STATE: MeetingState = { phase: "notBegun", since: 0, reason: "" }

/** The state of any meeting among those that were read. */
export type MeetingStates = (meetingId: string) => MeetingState

/** A meeting with the times (in minutes) at which people expect it. */
export type TimedMeeting = Interval & { readonly id: string; readonly title: string }

/** A closed meeting, and when it closed. */
export type Close = { readonly meetingId: string; readonly since: Date }
