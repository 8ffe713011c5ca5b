import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"

/** A person's seat at one session of the term. Counts only the rows of the deputies, 1 = the front. */
export type SeatPlace = {
  session: number
  row: number
  /** The number of rows of the deputies. */
  rows: number
  groupName: string
  /** Seats between the middle of the delegation's block and the middle line of the hall; −1 = unknown. */
  fromCentre: number
}
export type PastSeat = SeatPlace & { personId: string }
/** The same with the further columns of the file that it came from. */
export type KeptSeat = PastSeat & { keptColumns: KeptColumns }

export const keepHistoryInput = z.object({ eventId: idInput, planId: idInput })
export type KeepHistoryInput = z.output<typeof keepHistoryInput>
