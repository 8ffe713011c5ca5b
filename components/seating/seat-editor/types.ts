import type { z } from "zod"
import type { TurnAction } from "@/components/core/undo/use-history"
import type { LateChangeSlot } from "@/components/seating/seat-change/types"
import type { BrokenAhead } from "@/components/seating/seat-constraints/preview-verdicts"
import type { Undoable } from "@/lib/core/undo-steps/schema"
import type { Outcome } from "@/lib/kernel/outcome"
import type { SentPlan } from "@/lib/seating/rules/sent-plan"
import type {
  arrangeInput,
  copyPlanInput,
  createPlanInput,
  lockInput,
  movesInput,
  planInput,
  SeatingNote,
  SeatingPerson,
  SeatingSettings,
  StepDone,
} from "@/lib/seating/schema"
import type { Infeasible } from "@/lib/seating/schema/infeasible"

type ServerAction<S extends z.ZodType, T> = (input: z.input<S>) => Promise<Outcome<T>>

/** The server actions of the seating pages. */
export type SeatingActions = {
  create: ServerAction<typeof createPlanInput, { planId: string }>
  arrange: ServerAction<typeof arrangeInput, { seated: number; unseated: number }>
  move: ServerAction<typeof movesInput, StepDone & { moved: number }>
  lock: ServerAction<typeof lockInput, StepDone & { changed: number }>
  /** Undo and redo. */
  turn: TurnAction
  clear: ServerAction<typeof planInput, { unseated: number }>
  copy: ServerAction<typeof copyPlanInput, { copied: number; skipped: number }>
  remove: ServerAction<typeof planInput, null>
  rehall: ServerAction<typeof planInput, { kept: number; unseated: number }>
}

/** The result of arranging with these settings, in numbers. */
export type PreviewFigures = {
  settings: SeatingSettings
  moving: number
  seating: number
  leaving: number
  kept: number
  unseated: string[]
  notes: SeatingNote[]
  broken: BrokenAhead[]
  infeasible: Infeasible | null
}

export type SeatEditorProps = {
  eventId: string
  sent: SentPlan
  title: string
  mayEdit: boolean
  preview: PreviewFigures | null
  others: readonly { planId: string; title: string }[]
  actions: SeatingActions
  /** Own changes of this plan that can be taken back. Null when the user may not edit. */
  undoable: Undoable | null
  /** The versions that can be compared with this plan, and the selected one (from the URL). */
  versions: readonly { value: string; title: string }[]
  against: ComparedWith | null
  lateChange: LateChangeSlot
}
export type ComparedWith = {
  value: string
  title: string
  seats: readonly { participationId: string; seatId: string }[]
}

/** People being moved, or nothing. `person` and `from`: the leading person, whom the others follow. */
export type Carried = { person: SeatingPerson; ids: readonly string[]; from: string | null } | null
export type Tool = "select" | "marquee" | "lock"
