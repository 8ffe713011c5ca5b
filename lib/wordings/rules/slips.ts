import type { DetailHit } from "@/lib/findings/rules/details"
import type { TextGround } from "./facts"
import { blankSlips, dateSlips, ordinalSlips, placeSlips, timeSlips, weekdaySlips } from "./facts"
import { nameSlips } from "./names"
/** Every kind of mistake in a text, each once, with the values `wrong`, `right` and `known`. For texts that are mended on a page of their own. */
export function slipHits(ground: TextGround): DetailHit[] {
  const { names, posts } = nameSlips(ground.text, ground.plan.participants)
  const slips = [
    ...[ordinalSlips, dateSlips, weekdaySlips, timeSlips, placeSlips, blankSlips].flatMap((find) => find(ground)),
    ...names,
    ...posts,
  ]
  return [...new Map(slips.map(({ wrong, right }) => [wrong, right]))].map(([wrong, right]) => ({
    values: { wrong, right, known: String(right !== "") },
  }))
}
