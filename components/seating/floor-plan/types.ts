import type { ReactNode } from "react"
import type { z } from "zod"
import type { LateChangeSlot } from "@/components/seating/seat-change/types"
import type { SeatingActions } from "@/components/seating/seat-editor/types"
import type { answerCellsInput } from "@/lib/core/guest-list/schema"
import type { Undoable } from "@/lib/core/undo-steps/schema"
import type { Outcome } from "@/lib/kernel/outcome"
import type { SentPlan } from "@/lib/seating/rules/sent-plan"
import type { createPlanInput, StepDone } from "@/lib/seating/schema"
import type { constraintsInput } from "@/lib/seating/schema/constraint"
import type { FloorData } from "@/lib/seating/schema/floor-page"
import type { editLayoutInput, floorPictureInput, saveLayoutInput, startLayoutInput } from "@/lib/seating/schema/layout"
import type { seatRestInput } from "@/lib/seating/schema/seat-rest"
import type { tableSettingsInput } from "@/lib/seating/schema/table"

type ServerAction<S extends z.ZodType, T = unknown> = (input: z.input<S>) => Promise<Outcome<T>>

type FloorActions = Pick<SeatingActions, "move" | "lock" | "turn" | "clear" | "copy" | "remove" | "rehall"> &
  LateChangeSlot["actions"] & {
    editLayout: ServerAction<typeof editLayoutInput, StepDone>
    startLayout: ServerAction<typeof startLayoutInput, StepDone & { unseated: number }>
    saveLayout: ServerAction<typeof saveLayoutInput>
    uploadPicture: ServerAction<typeof floorPictureInput, StepDone>
    seatRest: ServerAction<typeof seatRestInput, StepDone & { seated: number; unseated: number }>
    saveTables: ServerAction<typeof tableSettingsInput, StepDone>
    setAnswers: ServerAction<typeof answerCellsInput>
    assignEverybody: ServerAction<typeof createPlanInput>
    saveRules: ServerAction<typeof constraintsInput>
  }

export type FloorPlanProps = {
  eventId: string
  meetingId: string
  title: string
  /** Nobody is assigned to the session, which is open to all. */
  isOpen: boolean
  sent: SentPlan
  data: FloorData
  mayEdit: boolean
  /** The user may enter leave here. */
  mayExcuse: boolean
  /** Plans of other sessions in this room. */
  others: readonly { planId: string; title: string }[]
  /** Own changes of this plan that can be undone. Null when the user may not edit. */
  undoable: Undoable | null
  actions: FloorActions
  /** The button that leads to the prints. */
  print: ReactNode
  /** The seat to select at first. */
  seatId?: string | undefined
}

/** What the bar of actions is about: a `FloorObject`, a guest, or an empty chair. */
export type Selection = { readonly kind: "object" | "person" | "chair"; readonly id: string } | null

export type FloorDialog =
  | { readonly kind: "move" | "absent" | "partner" | "fill" | "reserve" | "details"; readonly id: string }
  | { readonly kind: "rule"; readonly id?: string }
  | { readonly kind: "start" | "save" | "room" | "anew" | "clear" | "copy" | "share" | "remove" | "banquet" | "help" }
  | null
