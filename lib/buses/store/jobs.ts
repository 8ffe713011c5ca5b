import { writeAudit } from "@/lib/audit/store"
import { maySeeEvent } from "@/lib/events/policy"
import { inEventAs } from "@/lib/events/store/lock"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { meetingPlansOf } from "@/lib/meetings/queries/plan"
import type { Job } from "@/lib/nouns/schema"
import { db } from "@/lib/platform/db"
import { holdsOfBuses } from "../queries/holds"
import { spansInUse } from "../rules/holds"
import { holdBuses } from "./holds"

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

export const jobs: readonly Job[] = [{ name: "bus_holds", everySeconds: 60, run: followMeetings }]
