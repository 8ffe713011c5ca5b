import { expect, test } from "vitest"
import { apart, type GroupLabel } from "@/components/seating/seat-editor/group-labels"
import { detailAt } from "@/components/seating/seat-map/detail"
import { px, py, UNIT_X, UNIT_Y } from "@/components/seating/seat-map/scale"
import { fitted, WHOLE, zoomedTo } from "@/lib/core/venues/rules/pan-zoom"

const COLUMNS = 74
const ROWS = 48
const natural = px(COLUMNS)
const drawing = { natural, ratio: py(ROWS) / natural }

/** Delegations in strips, so close together that their names meet when the hall is small. */
const labels: GroupLabel[] = Array.from({ length: 35 }, (_, index) => ({
  groupId: `g${index}`,
  text: ["城关", "南坪镇", "解放军", "云岭口乡"][index % 4] ?? "",
  x: 3 + (index % 12) * 5.8 + (index % 5) / 3,
  y: 4 + Math.floor(index / 12) * 1.7 + (index % 7) / 10,
}))

const heights = new Set(labels.map(({ y }) => y))

/** Whether two labels stand on each other. */
function overlaps(placed: readonly GroupLabel[], letter: number, line: number): boolean {
  return placed.some((a, index) => {
    for (let next = index + 1; next < placed.length; next++) {
      const b = placed[next] as GroupLabel
      const wide = ((a.text.length + b.text.length) * letter) / 2
      if (Math.abs(a.x - b.x) < wide && Math.abs(a.y - b.y) < line - 1e-9) return true
    }
    return false
  })
}

test("names of delegations are placed at every width of the window and every zoom, and stand apart", () => {
  const faults: string[] = []
  let moved = 0
  for (let width = 280; width <= 1600; width++) {
    const whole = fitted(WHOLE, { width, height: 600 }, drawing)
    for (const steps of [-3, -2, -1, 0, 1, 2, 3]) {
      const scale = zoomedTo(whole, whole.width * 1.25 ** steps, { x: 0, y: 0 }, drawing).width / natural
      if (detailAt(scale) !== "blocks") continue
      const letter = 14.5 / scale / UNIT_X
      const line = 17 / scale / UNIT_Y
      const placed = apart(labels, letter, line)
      if (placed.length !== labels.length || overlaps(placed, letter, line)) faults.push(`${width} px, step ${steps}`)
      if (placed.some(({ y }) => !heights.has(y))) moved++
    }
  }
  expect(faults).toEqual([])
  expect(moved).toBeGreaterThan(1000)
})
