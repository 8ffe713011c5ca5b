import { mayEditArea } from "@/lib/core/events/policy"
import { openDraft } from "@/lib/core/events/store/draft"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"

/** Imports of earlier seats. The checks of rotation read them, so a turn changes the draft. */
export const rowSteps: RowSteps = {
  rules: { area: "seat-history", namedBy: ["seating"], only: ["SeatHistory", "ImportAnswer"] },
  of: "event",
  reach: (actor, membership) => (mayEditArea(actor, membership, "seating") ? "all" : "none"),
  async turn({ tx, actor, event }, reverse) {
    const opened = await openDraft(tx, actor, event.id, "seating")
    return opened.ok ? reverse() : opened
  },
}
