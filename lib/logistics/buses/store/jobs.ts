import { cancelRequest } from "@/lib/cars/cars/store/requests"
import { writeAudit } from "@/lib/core/audit/store"
import type { Job } from "@/lib/core/contracts/noun"
import { maySeeEvent } from "@/lib/core/events/policy"
import { inEventAs } from "@/lib/core/events/store/lock"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { db, inTransaction } from "@/lib/platform/db"
import { holdsOfBuses } from "../queries/holds"
import { spansInUse } from "../rules/holds"
import { PICK_UP_ORIGIN } from "../schema/arrival"
import { holdBuses } from "./holds"
import { syncPickUps } from "./pick-ups"

/** Moves the holds of fleet vehicles after their meetings, which the board, an import or an undo has moved. */
export async function followMeetings(now: Date): Promise<void> {
  const running = { archivedAt: null, endsOn: { gte: dayAfter(dayOf(now, "UTC"), -1) } }
  const fleetBuses = await db().bus.findMany({
    where: { vehicleId: { not: null }, event: running },
    include: { runs: true },
  })
  for (const [eventId, buses] of groupedBy(fleetBuses, (bus) => bus.eventId)) {
    const meetings = await meetingPlansOf(eventId)
    const holds = await holdsOfBuses(eventId, db())
    const stale = buses.filter(
      ({ id, runs }) =>
        !isSame(
          holds.get(id),
          spansInUse(runs, meetings).map(({ from, to }) => ({ from, to })),
        ),
    )
    if (stale.length === 0) continue
    await inEventAs(THE_PROGRAM, eventId, maySeeEvent, async (tx, event) => {
      await holdBuses(
        { tx, event, now },
        stale.map(({ id }) => id),
      )
      const after = await holdsOfBuses(eventId, tx)
      for (const { id, name } of stale.filter((bus) => !isSame(holds.get(bus.id), after.get(bus.id))))
        await writeAudit(tx, THE_PROGRAM, { eventId, action: "bus.hold", subject: { kind: "bus", id, title: name } })
      return accept(null)
    })
  }
}

/** Changes or cancels the requests of pick-ups to come whose people have been deleted, or whose event has. */
export async function followPeople(now: Date): Promise<void> {
  const stale = await db().$queryRaw<{ requestId: string; key: string; eventId: string | null }[]>`
    SELECT asked.id AS "requestId", asked."originKey" AS key, e.id AS "eventId"
    FROM "CarRequest" asked LEFT JOIN "Event" e ON e.id = split_part(asked."originKey", ' ', 1)
    WHERE asked."originKind" = ${PICK_UP_ORIGIN} AND asked.at > ${now} AND asked.state <> 'CANCELLED'
      AND (SELECT count(*) FROM "Arrival" WHERE "pickUpKey" = asked."originKey")
        < greatest(1, (SELECT count(*) FROM "CarRider" WHERE "requestId" = asked.id))`
  for (const { requestId, key, eventId } of stale)
    await (eventId
      ? inEventAs(THE_PROGRAM, eventId, maySeeEvent, (tx, event) =>
          syncPickUps({ tx, actor: THE_PROGRAM, event, now }, [key]),
        )
      : inTransaction((tx) => cancelRequest(tx, THE_PROGRAM, { requestId }, now)))
}

export const jobs: readonly Job[] = [
  { name: "bus_holds", everySeconds: 60, run: followMeetings },
  { name: "pick_ups", everySeconds: 60, run: followPeople },
]
