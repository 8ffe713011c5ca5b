import type { Seat } from "@/lib/core/venues/schema"
import type { SeatingPerson } from "@/lib/seating/schema"
import type { LateChangeSlot } from "./types"

export type LateChangePanelProps = {
  eventId: string
  planId: string
  /** The meeting's title. */
  title: string
  slot: LateChangeSlot
  /** The people selected in the editor, and the selected seat. */
  participationIds: readonly string[]
  seatId: string | null
  people: ReadonlyMap<string, SeatingPerson>
  seatOf: ReadonlyMap<string, Seat>
  /** Where people sit on screen. */
  placeOf: ReadonlyMap<string, { seatId: string }>
  onChanging: (changing: boolean) => void
}
