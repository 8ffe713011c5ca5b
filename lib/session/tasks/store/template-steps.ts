import { mayCreateEvent } from "@/lib/core/events/policy"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"

/** Templates belong to the office. Tasks that were made from one do not refer to it. */
export const rowSteps: RowSteps = {
  rules: { area: "task-templates", namedBy: ["template"], only: ["TaskTemplate", "ImportAnswer"] },
  of: "office",
  reach: (actor) => (mayCreateEvent(actor) ? "all" : "none"),
  turn: (_, reverse) => reverse(),
}
