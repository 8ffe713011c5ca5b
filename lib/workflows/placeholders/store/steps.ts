import { mayEditArea } from "@/lib/core/events/policy"
import { openDraft } from "@/lib/core/events/store/draft"
import { NAME_GIVEN } from "@/lib/core/people/rules/entry-kind"
import type { StepRules } from "@/lib/core/undo-steps/schema/rows"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { raiseCardTasksForHolders } from "@/lib/session/tasks/store/card-tasks"
import { finishHandOver, NO_NEEDS, vacate } from "./hand-over"

export const NAME_STEPS: StepRules = {
  area: "placeholders",
  namedBy: [NAME_GIVEN],
  only: ["Person", "Participation", "Presence", "UnitReply", "MealChoice", "BedNeed", "Arrival", "SubsidyClaim"],
}

/** Undo hands the place back in the same way, so the earlier holder gets a new link and notice. */
export const rowSteps: RowSteps = {
  rules: NAME_STEPS,
  of: "event",
  reach: (actor, membership) => (mayEditArea(actor, membership, "people") ? "all" : "none"),
  async turn(writing, reverse, made) {
    const opened = await openDraft(writing.tx, writing.actor, writing.event.id, "people")
    if (!opened.ok) return opened
    // Rows that the step added are removed by the hand-over itself.
    const changes = made
      .filter(({ was }) => was !== null)
      .map((change) =>
        change.table === "Participation" ? { ...change, becomes: { ...change.becomes, ...NO_NEEDS } } : change,
      )
    const ids = changes.filter(({ table }) => table === "Participation").map(({ was }) => String(was?.id))
    const formerIds: string[] = []
    for (const id of ids) {
      const vacated = await vacate(writing, id, { isUndo: true })
      if (!vacated.ok) return vacated
      formerIds.push(vacated.value)
      await writing.tx.participation.update({ where: { id }, data: NO_NEEDS })
    }
    const reversed = await reverse(changes)
    if (!reversed.ok) return reversed
    await finishHandOver(writing, ids, formerIds)
    return raiseCardTasksForHolders(writing, ids)
  },
}
