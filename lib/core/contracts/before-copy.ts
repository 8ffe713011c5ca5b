import type { Tx } from "@/lib/platform/db"
import type { Named } from "./change"

/** Instants are minutes since the epoch. */
type Place = { readonly from: number | null; readonly to: number | null; readonly roomId: string | null }
/** A meeting was moved for this time only. */
export type PassingMove = { readonly meetingId: string; readonly was: Place; readonly is: Place }

/** Somebody chaired or spoke for another this time only. `inScope`, `texts`: how the meeting named the other before. */
export type StandIn = {
  readonly meetingId: string
  readonly role: "CHAIR" | "SPEAK"
  readonly from: Named
  readonly to: Named
  readonly inScope: boolean
  readonly texts: readonly string[]
}
export type ThisTimeOnly = { readonly moves: readonly PassingMove[]; readonly standIns: readonly StandIn[] }

/** What a noun has done in an event that is no plan for another time, newest first. Callers check permissions. */
export type BeforeCopy = (tx: Tx, eventId: string) => Promise<ThisTimeOnly>
