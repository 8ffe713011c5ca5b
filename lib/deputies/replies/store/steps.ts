import { wordsOf } from "@/lib/core/contracts/words"
import { valuesIn } from "@/lib/core/undo-steps/rules/rows"
import type { RowChange, StepRules } from "@/lib/core/undo-steps/schema/rows"
import type { Reverse, RowSteps } from "@/lib/core/undo-steps/store/turn"
import { atDesk } from "@/lib/deputies/suggestions/queries/desk"
import { lockDesk } from "@/lib/deputies/suggestions/store/desk"
import { ITEM_STEPS } from "@/lib/follow-up/follow-up/store/books"
import { rowSteps as followUpSteps } from "@/lib/follow-up/follow-up/store/steps"
import { askFirst } from "@/lib/platform/editing"
import { handlingsWhere } from "../queries/handlings"
import { followReply } from "./follow"
import { beginWrite } from "./open"

/** Only the import of a ledger is a step. */
export const LEDGER_STEPS: StepRules = {
  area: "replies",
  namedBy: ["replies"],
  spared: ITEM_STEPS.spared,
  owning: ["SuggestionAssignment.followUpId"],
}

/** The parts that were there before the import, and to which these changes add a reply or a rating. */
function answeredParts(changes: readonly RowChange[]): string[] {
  const added = changes.filter(({ was, becomes }) => was === null || becomes === null)
  const imported = new Set(valuesIn(added, "SuggestionAssignment", "id"))
  return valuesIn(changes, "SuggestionReply", "assignmentId").filter((id) => !imported.has(id))
}

/** An import opens follow-up items, so it is turned under their rules: units are told, and what a circular has counted stays. */
export const rowSteps: RowSteps = {
  rules: LEDGER_STEPS,
  of: "office",
  reach: async (actor, _, tx) => ((await atDesk(actor, tx)) ? "all" : "none"),
  async turn(turning, reverse, made, origin) {
    const { tx, actor, now } = turning
    await lockDesk(tx)
    const turnedParts = new Set<string>()
    const noting: Reverse = async (changes) => {
      const reversed = await reverse(changes)
      for (const id of reversed.ok ? answeredParts(reversed.value) : []) turnedParts.add(id)
      return reversed
    }
    const turned = await followUpSteps.turn(turning, noting, made, origin)
    if (!turned.ok) return turned
    // A reply or its follow-up item may have stayed without the other.
    const write = await beginWrite(tx, actor, now)
    const handlings = await handlingsWhere(tx, { id: { in: answeredParts(made) }, endedOn: "" })
    for (const handling of handlings.filter(({ followUpId }) => followUpId !== null)) {
      const followed = await followReply({ ...write, handling })
      if (!followed.ok) return followed
    }
    const say = wordsOf("replies")
    const lines = handlings.filter(({ id }) => !turnedParts.has(id)).map(({ item }) => say(() => item.title))
    if (lines.length > 0) askFirst(tx, [{ title: say((t) => t("import.repliesLeft")), lines }])
    return turned
  },
}
