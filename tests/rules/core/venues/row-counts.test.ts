import { expect, test } from "vitest"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { rowCounts } from "@/lib/core/venues/rules/row-counts"

const numbering = { scheme: "left-to-right" } as const

test("equal neighbours together, in rows and at tables", () => {
  const row = (label: string, ...blocks: number[]) => ({ label, blocks })
  const hall = hallGeometry({
    name: "礼堂",
    stage: { name: "主席台", rows: [row("1", 5)] },
    sections: [
      { name: "一楼", numbering, rows: [row("1", 4, 4), row("2", 4, 4), row("3", 3, 4)] },
      { name: "宴会", numbering, layout: { kind: "round", columns: 2 }, rows: [row("1", 10), row("2", 10)] },
    ],
  })
  expect(
    rowCounts(hall).map(({ section, at, first, last, seats }) => `${section} ${at} ${first}-${last} ${seats}`),
  ).toEqual(["主席台 row 1-1 5", "一楼 row 1-2 8", "一楼 row 3-3 7", "宴会 table 1-2 10"])
})
