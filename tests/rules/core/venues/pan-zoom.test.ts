import { describe, expect, it, test } from "vitest"
import { brought, fitted, pulled, revealed, WHOLE, zoomedTo } from "@/lib/core/venues/rules/pan-zoom"

const frame = { width: 800, height: 400 }
const drawing = { ratio: 0.5, natural: 1000 }

describe("a drawing in its frame", () => {
  test.each([
    ["the whole fills the frame", WHOLE, frame, { width: 800, x: 0, y: 0 }],
    [
      "a part is enlarged and in the middle",
      { left: 0.5, top: 0.5, right: 1, bottom: 1 },
      frame,
      { width: 1600, x: -800, y: -400 },
    ],
    ["on a phone it stands at the top", WHOLE, { width: 400, height: 600 }, { width: 400, x: 0, y: 8 }],
  ])("%s", (_, part, box, expected) => expect(fitted(part, box, drawing)).toEqual(expected))

  test.each([
    ["twice as large", 1600, 1600],
    ["never smaller than can be seen", 10, 160],
    ["never larger than three times its size", 9000, 3000],
  ])("%s: what is under the pointer stays there", (_, wanted, width) => {
    const before = { width: 800, x: -100, y: 20 }
    const at = { x: 300, y: 120 }
    const after = zoomedTo(before, wanted, at, drawing)
    expect(after.width).toBe(width)
    expect((at.x - after.x) / after.width).toBeCloseTo((at.x - before.x) / before.width)
    expect((at.y - after.y) / after.width).toBeCloseTo((at.y - before.y) / before.width)
  })

  it("brings a seat to the middle, near enough to read", () => {
    const view = brought({ width: 800, x: 0, y: 0 }, { x: 0.25, y: 0.5 }, frame, drawing)
    expect(view.width).toBe(1100)
    expect([view.x + 0.25 * 1100, view.y + 0.5 * 550]).toEqual([400, 200])
  })

  it("moves only as far as it takes to show a seat, and not at all when it is seen", () => {
    const view = { width: 1600, x: -400, y: -200 }
    expect(revealed(view, { x: 0.5, y: 0.5 }, frame, drawing)).toBe(view)
    expect(revealed(view, { x: 0, y: 0.5 }, frame, drawing)).toEqual({ width: 1600, x: 40, y: -200 })
    expect(revealed(view, { x: 1, y: 1 }, frame, drawing)).toEqual({ width: 1600, x: -840, y: -440 })
  })

  test.each([
    ["in the middle", { x: 400, y: 200 }, { x: 0, y: 0 }],
    ["at the left edge", { x: 10, y: 200 }, { x: 9, y: 0 }],
    ["in the lower right corner", { x: 790, y: 390 }, { x: -9, y: -9 }],
    ["outside", { x: 900, y: 390 }, { x: 0, y: 0 }],
  ])("follows somebody dragged %s", (_, at, expected) => expect(pulled(at, frame)).toEqual(expected))
})
