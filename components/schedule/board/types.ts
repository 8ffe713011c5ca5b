import type { z } from "zod"
import type { Waiver } from "@/components/core/findings/waived-by"
import type { TurnAction } from "@/components/core/undo/use-history"
import type {
  cancelMeetingInput,
  copyMeetingInput,
  createMeetingInput,
  deleteMeetingInput,
  moveMeetingInput,
  moveMeetingsInput,
  setAgendaInput,
  updateMeetingInput,
} from "@/lib/core/meetings/schema"
import type { MadeStep } from "@/lib/core/undo-steps/schema"
import type { Outcome } from "@/lib/kernel/outcome"
import type { ApprovalState, askRoomInput, confirmRoomInput } from "@/lib/schedule/bookings/schema"
import type { MoveImpact } from "@/lib/schedule/conflicts/rules/move-impact"
import type { Finding } from "@/lib/schedule/conflicts/schema"

type ServerAction<S extends z.ZodType, T = unknown> = (input: z.input<S>) => Promise<Outcome<T>>

/** The server actions of the schedule. */
export type ScheduleActions = {
  create: ServerAction<typeof createMeetingInput, { id: string }>
  update: ServerAction<typeof updateMeetingInput>
  moves: ServerAction<typeof moveMeetingsInput, { revisions: Record<string, number>; made: MadeStep }>
  /** Undo and redo. */
  turn: TurnAction
  copy: ServerAction<typeof copyMeetingInput>
  cancel: ServerAction<typeof cancelMeetingInput>
  restore: ServerAction<typeof cancelMeetingInput>
  remove: ServerAction<typeof deleteMeetingInput>
  setAgenda: ServerAction<typeof setAgendaInput>
}

/** What a move affects besides the meeting itself. */
export type MoveTouches = {
  /** Participation ids of the people affected. */
  people: string[]
  touches: MoveImpact
  publishedVersion: number | null
  /** The number of conflicts that disappear, and that arise. */
  solved: number
  arising: number
}
export type PreviewMove = ServerAction<typeof moveMeetingInput, MoveTouches>

export type WaivedFinding = { finding: Finding; waiver: Waiver }

/** Rooms that need approval: the state by meeting, where the user can decide, and the actions. */
export type Approval = {
  said: Readonly<Record<string, ApprovalState>>
  decidesIn: readonly string[]
  actions: { ask: ServerAction<typeof askRoomInput>; confirm: ServerAction<typeof confirmRoomInput> }
}
