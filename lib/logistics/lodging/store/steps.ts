import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { accept, refuse } from "@/lib/kernel/outcome"
import { mayLodge } from "../policy"
import { later } from "../rules/needs"
import { shareNight } from "../rules/nights"
import { otherRooms } from "../rules/situation"
import { roomNamer } from "../rules/words"
import { LODGING_STEPS, openLodging } from "./open"
import { tellGuests } from "./tell"

/** The database keeps sexes and beds apart within an event. A room that another event has taken meanwhile is refused here. */
export const rowSteps: RowSteps = {
  rules: LODGING_STEPS,
  of: "event",
  reach: (actor, membership) => (mayLodge(actor, membership) ? "all" : "none"),
  async turn(turning, reverse) {
    const before = await openLodging(turning)
    const reversed = await reverse()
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
