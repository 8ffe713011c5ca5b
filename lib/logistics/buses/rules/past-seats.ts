import type { BusFacts, BusPlan, BusSeat, Shuttle } from "../schema"

/** The usual seats, and those for a meeting to come. */
export const seatsToCome = ({ seats }: BusPlan, coming: readonly Shuttle[]): BusSeat[] =>
  seats.filter(({ meetingId }) => meetingId === null || coming.some(({ meeting }) => meeting.id === meetingId))

/** How these people came to the other meetings, as seats for single meetings. They keep past lists when a usual seat is given up. */
export const pastSeats = (
  { shuttles }: Pick<BusFacts, "shuttles">,
  coming: readonly Shuttle[],
  ids: readonly string[],
): BusSeat[] =>
  shuttles
    .filter((shuttle) => !coming.includes(shuttle))
    .flatMap(({ meeting, runs, ownWay }) =>
      ids.flatMap((participationId): BusSeat[] => {
        const busId = runs.find(({ riders }) => riders.includes(participationId))?.busId ?? null
        return busId || ownWay.includes(participationId) ? [{ participationId, meetingId: meeting.id, busId }] : []
      }),
    )
