import { inEventAs } from "@/lib/core/events/store/lock"
import { reachedByPlan } from "@/lib/core/notices/queries/unreached"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { mayPlanTasks } from "../policy"
import { loadCardTaskHistory } from "../queries/card-moves"
import { areCardsInPlace, cardKey } from "../rules/card-moves"
import { finishTasksIn } from "./work"

/**
 * Finishes the key tasks of coming meetings whose work is done. `findDone` returns the ids of these meetings.
 * A task that asks for a number or a photograph, or was reopened, is left to its owner.
 */
export async function finishKeyTasks(
  kind: "NOTICE" | "MATERIALS",
  findDone: (eventId: string) => Promise<readonly (string | null)[]>,
  now: Date,
): Promise<void> {
  const open = await db().task.findMany({
    where: {
      kind,
      status: { not: "DONE" },
      proof: { in: ["words", "tick"] },
      event: { archivedAt: null },
      meeting: { cancelledAt: null, endsAt: { gt: now } },
    },
    select: { id: true, eventId: true, meetingId: true },
  })
  const result = wordsFor(officeLocale(), "tasks")(`autoResult.${kind}`)
  for (const [eventId, tasks] of groupedBy(open, (task) => task.eventId)) {
    const done = new Set(await findDone(eventId))
    const ids = tasks.filter(({ meetingId }) => done.has(meetingId)).map(({ id }) => id)
    if (ids.length === 0) continue
    await inEventAs(THE_PROGRAM, eventId, mayPlanTasks, async (tx) => {
      const neverReopened = await tx.task.findMany({
        where: { id: { in: ids }, wasReopened: false },
        select: { id: true },
      })
      const finished = neverReopened.map(({ id }) => id)
      if (finished.length > 0) await finishTasksIn(tx, THE_PROGRAM, eventId, finished, now, result)
      return accept(null)
    })
  }
}

/** The published meetings whose notice has reached everybody who attends, chairs or speaks. */
async function findNotifiedMeetings(eventId: string): Promise<string[]> {
  const reached = await reachedByPlan(eventId)
  const published = reached.size > 0 ? await latestPublished(db(), eventId) : null
  return (published?.snapshot.meetings ?? [])
    .filter(({ cancelled, attend }) => !cancelled && attend.length > 0)
    .filter(({ attend, chair, speak }) => [...attend, ...chair, ...speak].every((id) => reached.has(id)))
    .map(({ id }) => id)
}

export const finishNoticeTasks = (now: Date): Promise<void> => finishKeyTasks("NOTICE", findNotifiedMeetings, now)

/** Finishes the tasks to move name cards whose people are back on the seats where the cards still stand. */
export async function finishCardTasks(now: Date): Promise<void> {
  const open = await db().task.findMany({
    where: {
      oneOff: true,
      area: "cards",
      status: "OPEN",
      event: { archivedAt: null, meetings: { some: { endsAt: { gt: now } } } },
    },
    select: { id: true, eventId: true },
  })
  const result = wordsFor(officeLocale(), "tasks")("autoResult.seatsRestored")
  for (const [eventId, tasks] of groupedBy(open, (task) => task.eventId)) {
    await inEventAs(THE_PROGRAM, eventId, mayPlanTasks, async (tx) => {
      const history = await loadCardTaskHistory(eventId, tx)
      const seats = await tx.seatAssignment.findMany({
        where: { plan: { eventId } },
        select: { participationId: true, seatId: true, plan: { select: { meetingId: true } } },
      })
      const wanted = new Map(seats.map((seat) => [cardKey(seat.plan.meetingId, seat.participationId), seat.seatId]))
      const ids = history
        .filter(({ id, isUntouched }) => isUntouched && tasks.some((task) => task.id === id))
        .filter(({ moves }) => areCardsInPlace(moves, history, wanted))
        .map(({ id }) => id)
      if (ids.length > 0) await finishTasksIn(tx, THE_PROGRAM, eventId, ids, now, result)
      return accept(null)
    })
  }
}
