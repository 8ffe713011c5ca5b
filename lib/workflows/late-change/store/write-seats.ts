import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import type { SeatChange } from "@/lib/seating/schema/change"
import type { SeatingRefusal } from "@/lib/seating/schema/refusals"
import { changeSeats, changeSeatsAsSolved } from "@/lib/seating/store/change"
import type { WorkedOut } from "../queries/work-out"
import { resolveId } from "../rules/suppose"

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
  newcomerId: string | null,
  furtherIds?: readonly string[],
): Promise<Outcome<null, SeatingRefusal>> {
  const own = (id: string): string => resolveId(id, { newcomerId, furtherIds })
  const known: SeatChange = {
    ...change,
    added: change.added.map(own),
    substitutes: change.substitutes.map((substitute) => ({ ...substitute, in: own(substitute.in) })),
  }
  for (const { planId, method, cards } of lines.seats) {
    if (method === "none" || method === "print" || (cards.length === 0 && change.broken.length === 0)) continue
    const shown = cards.map(({ participationId, from, to }) => ({
      participationId: own(participationId),
      from: from?.seatId ?? null,
      to: to?.seatId ?? null,
    }))
    const input = { eventId, planId, change: known, method, shown, isSettled: solved?.get(planId)?.isSettled }
    // A newcomer had no id yet when it was solved.
    const solution = newcomerId === null ? solved?.get(planId) : undefined
    const done = await (solution ? changeSeatsAsSolved(tx, actor, input, solution) : changeSeats(tx, actor, input))
    if (!done.ok) return done
  }
  return accept(null)
}
