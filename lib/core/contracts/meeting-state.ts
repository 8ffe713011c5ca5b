import type { EventHead } from "@/lib/core/events/schema"
import type { MeetingState, TimedMeeting } from "@/lib/core/meeting-state/schema"
import type { Actor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import type { Sentence } from "@/lib/kernel/sentence"
import type { Tx } from "@/lib/platform/db"

export type MeetingNow = { readonly event: EventHead; readonly meeting: TimedMeeting; readonly now: Date }

/** Something unfinished at a meeting. The sentence is in the noun's own messages; `path` leads to where it is settled. */
export type OpenMatter = { readonly sentence: Sentence; readonly path: string }

/** The state is written already, and the event is locked. */
export type StateChange = MeetingNow & {
  readonly tx: Tx
  readonly actor: Actor
  readonly before: MeetingState
  readonly after: MeetingState
}

export type MeetingStateAnswers = {
  /** Shown before a meeting is closed, to everybody who may close it. It never prevents closing. */
  readonly stillOpen: (at: MeetingNow) => Promise<readonly OpenMatter[]>
  /** Only for what must be written with the change: everything else reads the state. A refusal takes the change back. */
  readonly onStateChange?: (change: StateChange) => Promise<Outcome<null>>
}
