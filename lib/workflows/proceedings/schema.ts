import { z } from "zod"
import { clockTime, idInput } from "@/lib/core/events/schema"
import type { MeetingState, TimedMeeting } from "@/lib/core/meeting-state/schema"
import type { Zone } from "@/lib/kernel/zoned"

export const stillOpenInput = z.object({ eventId: idInput, meetingId: idInput })

export const changeStateInput = z.discriminatedUnion("to", [
  stillOpenInput.extend({ to: z.enum(["notBegun", "doorsOpen", "inSession"]) }),
  /** With a time, a meeting that is closed already gets that one instead. */
  stillOpenInput.extend({ to: z.literal("closed"), time: clockTime.optional() }),
  stillOpenInput.extend({ to: z.literal("reopened"), reason: z.string().trim().min(2).max(200) }),
])
export type ChangeStateInput = z.output<typeof changeStateInput>

/** What the control of a meeting's state shows. `now` is in milliseconds. */
export type StateView = {
  readonly eventId: string
  readonly meeting: TimedMeeting
  readonly state: MeetingState
  readonly zone: Zone
  readonly now: number
  readonly mayChange: boolean
}

/** What the dialog for closing shows: the proposed clock time, and what is still open. */
export type ClosingView = {
  readonly time: string
  readonly matters: readonly { readonly text: string; readonly path: string }[]
}
