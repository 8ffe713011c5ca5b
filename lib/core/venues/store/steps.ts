import { lockRooms } from "@/lib/core/holds/store/transaction"
import { rowOf, valuesIn } from "@/lib/core/undo-steps/rules/rows"
import type { RowChange, StepRules } from "@/lib/core/undo-steps/schema/rows"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { accept, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { canEditVenues } from "../queries/access"
import { lockVenues, touchDrafts } from "./open"
import { changeMargins } from "./room-margins"

/** Only an import is a step. The holds of rooms are worked out again. */
export const VENUE_STEPS: StepRules = {
  area: "venues",
  namedBy: ["venues.import"],
  only: ["Venue", "Room", "TravelTime", "ImportAnswer"],
  records: ["TravelTime"],
}

/** No key ties a closure to its room. So an added room that has a hold is given a place that it never had, and counts as changed. */
async function withHeldChanged(tx: Tx, made: readonly RowChange[]): Promise<RowChange[]> {
  const where = { subjectKind: "ROOM", subjectId: { in: valuesIn(made, "Room", "id") } } as const
  const holds = await tx.occupancy.findMany({ where, distinct: "subjectId", select: { subjectId: true } })
  const inUse = new Set<unknown>(holds.map(({ subjectId }) => subjectId))
  return made.map((change) =>
    change.table === "Room" && !change.was && inUse.has(rowOf(change).id)
      ? { ...change, becomes: { ...change.becomes, position: -1 } }
      : change,
  )
}

export const rowSteps: RowSteps = {
  rules: VENUE_STEPS,
  of: "office",
  reach: async (actor, _, tx) => ((await canEditVenues(actor, tx)) ? "all" : "none"),
  async turn({ tx }, reverse, made) {
    await lockVenues(tx)
    const venueIds = [
      ...valuesIn(made, "Venue", "id"),
      ...valuesIn(made, "TravelTime", "fromVenueId"),
      ...valuesIn(made, "TravelTime", "toVenueId"),
    ]
    const where = { OR: [{ id: { in: valuesIn(made, "Room", "id") } }, { venueId: { in: venueIds } }] }
    const before = new Map((await tx.room.findMany({ where })).map((room) => [room.id, room]))
    await touchDrafts(tx, [...before.keys()])
    await lockRooms(tx, before.keys())
    const reversed = await reverse(await withHeldChanged(tx, made))
    if (!reversed.ok) return reversed
    for (const room of await tx.room.findMany({ where }))
      if (!(await changeMargins(tx, before.get(room.id) ?? room, room)))
        return refuse({ code: "margins_clash", room: room.name })
    return accept(null)
  },
}
