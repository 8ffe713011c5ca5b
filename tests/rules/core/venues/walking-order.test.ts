import { describe, expect, test } from "vitest"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { inWalkingOrder, seatsInWalkingOrder } from "@/lib/core/venues/rules/walking-order"
import type { HallDescription } from "@/lib/core/venues/schema"
import type { HallLayout } from "@/lib/core/venues/schema/hall-parts"

const hall = (layout: HallLayout, ...counts: number[][]): HallDescription => ({
  name: "厅",
  sections: [
    {
      name: "一楼",
      layout,
      rows: counts.map((blocks, index) => ({ label: String(index + 1), blocks })),
      numbering: { scheme: "center-out" },
    },
  ],
})

/** "row/place" of each seat on the way. */
const walked = (description: HallDescription): string[] =>
  seatsInWalkingOrder(hallGeometry(description)).map(({ id }) => id.slice(2))

describe("the way of whoever lays out cards", () => {
  test.each<[string, HallDescription, string[]]>([
    [
      "rows from left to right, whatever the numbers",
      hall({ kind: "theatre" }, [1, 2], [2]),
      ["0/0", "0/1", "0/2", "1/0", "1/1"],
    ],
    [
      "desks by row, not by desk",
      hall({ kind: "classroom", perTable: 2 }, [3], [3]),
      ["0/0", "0/1", "0/2", "1/0", "1/1", "1/2"],
    ],
    [
      "round tables one by one, each all around",
      hall({ kind: "round", columns: 2 }, [3], [5], [3]),
      ["0/0", "0/1", "0/2", "1/0", "1/1", "1/2", "1/3", "1/4", "2/0", "2/1", "2/2"],
    ],
    [
      "a U from one end to the other",
      hall({ kind: "u" }, [2], [3], [2]),
      ["0/0", "0/1", "1/0", "1/1", "1/2", "2/0", "2/1"],
    ],
    [
      "a square all around",
      hall({ kind: "square" }, [3], [2], [3], [2]),
      ["0/0", "0/1", "0/2", "1/0", "1/1", "2/0", "2/1", "2/2", "3/0", "3/1"],
    ],
    [
      "a long table all around",
      hall({ kind: "long" }, [3], [3], [1], [1]),
      ["0/0", "0/1", "0/2", "3/0", "1/2", "1/1", "1/0", "2/0"],
    ],
  ])("%s", (_, description, expected) => {
    expect(walked(description)).toEqual(expected)
  })

  test("the stage comes first, then one section after the other", () => {
    const rows = [{ label: "1", blocks: [1] }]
    const part = { rows, numbering: { scheme: "left-to-right" as const } }
    const geometry = hallGeometry({
      name: "厅",
      stage: { name: "主席台", rows },
      sections: [
        { name: "一楼", ...part },
        { name: "二楼", ...part },
      ],
    })
    const given = ["1/0/0", "gone", "0/0/0", "stage/0/0", "away"]
    expect(inWalkingOrder(given, (id) => id, geometry)).toEqual(["stage/0/0", "0/0/0", "1/0/0", "away", "gone"])
  })

  test.each([
    ["a U", hall({ kind: "u" }, [6], [8], [6])],
    ["a square", hall({ kind: "square" }, [7], [5], [7], [5])],
    ["a long table", hall({ kind: "long" }, [9], [9], [2], [2])],
  ])("around %s nobody walks farther than around a corner", (_, description) => {
    const seats = seatsInWalkingOrder(hallGeometry(description))
    const steps = seats
      .slice(1)
      .map((seat, at) => Math.hypot(seat.x - (seats[at]?.x ?? 0), seat.y - (seats[at]?.y ?? 0)))
    expect(Math.max(...steps)).toBeLessThan(3)
  })
})
