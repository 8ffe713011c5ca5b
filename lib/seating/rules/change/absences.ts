import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { type Gathering, mayBeRepresented, needsSubstitutePost } from "@/lib/core/presence/rules/answer"
import type { SeatChange } from "../../schema/change"
import { attendingOf } from "../attending"
import { type ChangeInput, outOf } from "./sort-out"

/** Somebody who stops coming to the meeting, and who represents them there. */
export type SeatAbsence = {
  readonly participationId: string
  readonly substitute: { readonly id: string; readonly name: string; readonly post: string } | null
}

/**
 * The people whom a change takes off their seats although they are still expected. A successor only gets the seat, and represents
 * nobody, where the event's rules would refuse them as a substitute.
 */
export function findAbsences(plan: ChangeInput, change: SeatChange, event: Gathering): SeatAbsence[] {
  const attending = attendingOf(plan.attendIds)
  const seated = new Set(plan.seats.map(({ participationId }) => participationId))
  const out = outOf(change)
  const substituteFor = (absentId: string): SeatAbsence["substitute"] => {
    const id = change.substitutes.find((pair) => pair.out === absentId)?.in
    if (id === undefined || !attending.has(id) || out.has(id)) return null
    const [absent, successor] = [absentId, id].map((own) => listedAs(plan.participants, own))
    if (!absent || !successor || !mayBeRepresented(absent.category, event)) return null
    const post = successor.post || successor.unit
    return post === "" && needsSubstitutePost(event) ? null : { id, name: successor.name, post }
  }
  return [...out]
    .filter((id) => attending.has(id) && seated.has(id))
    .map((participationId) => ({ participationId, substitute: substituteFor(participationId) }))
}
