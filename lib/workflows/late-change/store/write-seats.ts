import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import type { SeatingRefusal } from "@/lib/seating/schema/refusals"
import { changeSeats, changeSeatsAsSolved } from "@/lib/seating/store/change"
import type { WorkedOut } from "../queries/work-out"
import { changeAt } from "../rules/touched"

/** Moves the cards of all meetings as they were shown. */
export async function writeSeats(
  tx: Tx,
  actor: Actor,
  eventId: string,
  {
    lines,
    change,
    solved,
  }: Pick<WorkedOut, "change" | "solved"> & { readonly lines: Pick<WorkedOut["lines"], "seats"> },
): Promise<Outcome<null, SeatingRefusal>> {
  for (const { meetingId, planId, method, cards } of lines.seats) {
    if (method === "none" || method === "print" || (cards.length === 0 && change.broken.length === 0)) continue
    const shown = cards.map(({ participationId, from, to }) => ({
      participationId,
      from: from?.seatId ?? null,
      to: to?.seatId ?? null,
    }))
    const solution = solved?.get(planId)
    const input = {
      eventId,
      planId,
      change: changeAt(change, meetingId),
      method,
      shown,
      isSettled: solution?.isSettled,
    }
    const done = await (solution ? changeSeatsAsSolved(tx, actor, input, solution) : changeSeats(tx, actor, input))
    if (!done.ok) return done
  }
  return accept(null)
}
