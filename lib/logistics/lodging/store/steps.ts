import { valuesIn } from "@/lib/core/undo-steps/rules/rows"
import type { RowChange } from "@/lib/core/undo-steps/schema/rows"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { accept, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { mayLodge } from "../policy"
import { later } from "../rules/needs"
import { shareNight } from "../rules/nights"
import { otherRooms } from "../rules/situation"
import { roomNamer } from "../rules/words"
import { LODGING_STEPS, openLodging } from "./open"
import { tellGuests } from "./tell"

/** A bed that was given back after an absence is the same stay under a new id. Its other columns are compared as always. */
async function withPresentIds(tx: Tx, made: readonly RowChange[]): Promise<RowChange[]> {
  const where = { participationId: { in: valuesIn(made, "Stay", "participationId") } }
  const stays = await tx.stay.findMany({ where, select: { id: true, participationId: true } })
  const ids = new Map(stays.map(({ id, participationId }) => [participationId, id]))
  return made.map((change) => {
    const { table, was, becomes } = change
    const id = table === "Stay" && !was && ids.get(String(becomes?.participationId))
    return id ? { table, was, becomes: { ...becomes, id } } : change
  })
}

/** The database keeps sexes and beds apart within an event. A room that another event has taken meanwhile is refused here. */
export const rowSteps: RowSteps = {
  rules: LODGING_STEPS,
  of: "event",
  reach: (actor, membership) => (mayLodge(actor, membership) ? "all" : "none"),
  async turn(turning, reverse, made) {
    const before = await openLodging(turning)
    const reversed = await reverse(await withPresentIds(turning.tx, made))
    if (!reversed.ok) return reversed
    const after = await openLodging(turning)
    for (const [id, roomId] of otherRooms(before.situation, after.situation)) {
      const lodger = after.situation.lodgers.get(id)
      if (!lodger?.stay) continue
      const { stay, person } = lodger
      const taken = after.lodging.taken.find((nights) => nights.roomId === roomId && shareNight(nights, stay))
      if (!taken) continue
      const named = { name: person.name, room: roomNamer(after.lodging)(stay.roomId) }
      return refuse({
        code: "bed_refused",
        ...named,
        why: "other_event",
        night: later(taken.arrivesOn, stay.arrivesOn),
      })
    }
    return accept(await tellGuests(before, after))
  },
}
