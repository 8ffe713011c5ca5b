import type { z } from "zod"
import type { Outcome } from "@/lib/kernel/outcome"
import type { planInput, reopenSeatsInput, shareHallInput } from "@/lib/seating/schema"
import type { applyChangeInput, LateChangeView } from "@/lib/seating/schema/change"

type ServerAction<S extends z.ZodType, T> = (input: z.input<S>) => Promise<Outcome<T>>

/** The data for the panels of late changes and of the shared hall. */
export type LateChangeSlot = {
  /** The possible solutions for the change in the URL; null when there is none. */
  view: LateChangeView | null
  /** The meeting whose hall seats this plan follows. */
  sharedWith: string | null
  /** Seats closed for this meeting. */
  closed: readonly string[]
  /** Whether the user may do a change in all meetings at once. */
  pageData: boolean
  /** People on leave from this meeting who still have a seat. Empty for users who may not edit it. */
  onLeave: readonly string[]
  actions: {
    apply: ServerAction<typeof applyChangeInput, { moved: number; made: number; removed: number }>
    reopen: ServerAction<typeof reopenSeatsInput, { opened: number }>
    share: ServerAction<typeof shareHallInput, { changed: number; unseated: number }>
    unshare: ServerAction<typeof planInput, null>
  }
}
