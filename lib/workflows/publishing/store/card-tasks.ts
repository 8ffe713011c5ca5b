import { z } from "zod"
import type { Writing } from "@/lib/core/contracts/change"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { cardKey } from "@/lib/session/tasks/rules/card-moves"
import { raiseCardTasksForSeats } from "@/lib/session/tasks/store/card-tasks"
import { cardsInNewHalls, movedCards } from "../rules/moved-cards"
import { attempt } from "./carry-out"

const seat = z.object({ seatId: z.string() }).nullable()
/** What publishing reads of LateChange.record. */
const ofRecord = z.object({
  seats: z.array(
    z.object({
      meetingId: z.string(),
      cards: z.array(z.object({ participationId: z.string(), from: seat, to: seat })),
    }),
  ),
})

/** Where these late changes, or their undos, have put cards. Each has raised its own tasks, unless its author declined them. */
async function loadArranged({ tx }: Writing, changeIds: readonly string[]): Promise<Set<string>> {
  const where = { id: { in: [...changeIds] } }
  const rows =
    changeIds.length > 0 ? await tx.lateChange.findMany({ where, select: { record: true, undoneAt: true } }) : []
  return new Set(
    rows.flatMap(({ record, undoneAt }) =>
      ofRecord
        .parse(record)
        .seats.flatMap(({ meetingId, cards }) =>
          cards.map(
            (card) => `${cardKey(meetingId, card.participationId)} ${card[undoneAt ? "from" : "to"]?.seatId ?? null}`,
          ),
        ),
    ),
  )
}

/**
 * Gives the owner of printed name cards a task for those that a version moves, however they were moved.
 * A change of delegation raises its own.
 */
export async function raiseTasksForMovedCards(
  writing: Writing,
  before: PlanSnapshot,
  after: PlanSnapshot,
  changeIds: readonly string[],
): Promise<void> {
  const inNewHalls = cardsInNewHalls(before, after, writing.now)
  const moved = movedCards(before, after, writing.now).filter(
    ({ meetingId }) => !inNewHalls.some((line) => line.meetingId === meetingId),
  )
  if (moved.length + inNewHalls.length === 0) return
  const groups = new Map(before.people.map(({ id, groupId }) => [id, groupId]))
  const regrouped = new Set(
    after.people.flatMap(({ id, groupId }) => (groups.has(id) && groups.get(id) !== groupId ? id : [])),
  )
  const arranged = await loadArranged(writing, changeIds)
  const inSameHalls = moved
    .filter(({ moves }) => moves.every(({ participationId }) => !regrouped.has(participationId)))
    .map((line) => ({
      ...line,
      moves: line.moves.filter(
        ({ participationId, to }) => !arranged.has(`${cardKey(line.meetingId, participationId)} ${to}`),
      ),
    }))
    .filter(({ moves }) => moves.length > 0)
  const cards = [...inNewHalls, ...inSameHalls]
  // The outdated cards are reported as well, so a refused task does not stop the version.
  if (cards.length > 0) await attempt(writing.tx, () => raiseCardTasksForSeats(writing, cards))
}
