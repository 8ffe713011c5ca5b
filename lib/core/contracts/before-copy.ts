import type { Tx } from "@/lib/platform/db"

/** Instants are minutes since the epoch. */
type Place = { readonly from: number | null; readonly to: number | null; readonly roomId: string | null }
/** A meeting was moved for this time only. */
export type PassingMove = { readonly meetingId: string; readonly was: Place; readonly is: Place }

/** The moves that a noun has made in an event and that are no plan for another time, newest first. Callers check permissions. */
export type BeforeCopy = (tx: Tx, eventId: string) => Promise<readonly PassingMove[]>
