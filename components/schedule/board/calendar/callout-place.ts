import type { Box } from "../hand/axis"

/** The distance from the cards, and between the places that are tried, in pixels. */
const GAP = 10
const STEP = 20
/** Covering this many square pixels of a card is as bad as standing one pixel farther away. */
const AREA_PER_PIXEL = 10

const shared = (from: number, length: number, otherFrom: number, otherLength: number): number =>
  Math.min(from + length, otherFrom + otherLength) - Math.max(from, otherFrom)

const sharedArea = (a: Box, b: Box): number =>
  Math.max(0, shared(a.left, a.width, b.left, b.width)) * Math.max(0, shared(a.top, a.height, b.top, b.height))

/** `bounds`: where a callout may stand. `visible`: the part that is scrolled into view. */
type Ground = { cards: readonly Box[]; bounds: Box; visible: Box }

/** The place for a note about `anchor`: as near to it as it can stand in view while covering little of the cards. */
export function placeCallout(
  size: Pick<Box, "width" | "height">,
  anchor: Box,
  { cards, bounds, visible }: Ground,
): Box {
  const hidden = (box: Box): number =>
    sharedArea(anchor, visible) > 0 ? box.width * box.height - sharedArea(box, visible) : 0
  const within = (value: number, from: number, room: number): number => Math.max(from, Math.min(from + room, value))
  const lefts = [anchor.left + anchor.width + GAP, anchor.left - GAP - size.width, anchor.left]
  const tops = [anchor.top, anchor.top + anchor.height + GAP, anchor.top - GAP - size.height]
  for (let step = 1; step <= 20; step += 1) {
    lefts.push(anchor.left + anchor.width + GAP + step * STEP, anchor.left - step * STEP)
    tops.push(anchor.top + step * STEP, anchor.top - step * STEP)
  }
  const around = {
    left: anchor.left - GAP,
    top: anchor.top - GAP,
    width: anchor.width + 2 * GAP,
    height: anchor.height + 2 * GAP,
  }
  let best = { box: { ...size, left: bounds.left, top: bounds.top }, cost: Number.POSITIVE_INFINITY }
  for (const left of lefts)
    for (const top of tops) {
      const box = {
        ...size,
        left: within(left, bounds.left, bounds.width - size.width),
        top: within(top, bounds.top, bounds.height - size.height),
      }
      const covered = cards.reduce(
        (sum, card) => sum + sharedArea(box, card),
        10 * sharedArea(box, around) + hidden(box),
      )
      const away = Math.max(0, -shared(box.left, box.width, anchor.left, anchor.width)) + Math.abs(box.top - anchor.top)
      const cost = covered / AREA_PER_PIXEL + away
      if (cost < best.cost) best = { box, cost }
    }
  return best.box
}
