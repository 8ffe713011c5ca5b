import { expect, it } from "vitest"
import { unitAndPost } from "@/lib/core/people/rules/unit-and-post"

it.each([
  ["县财政局", "局长", "县财政局 局长"],
  ["县总工会", "县人大常委会副主任、县总工会主席", "县人大常委会副主任、县总工会主席"],
  ["县财政局", "县财政局局长", "县财政局局长"],
  ["县财政局", "", "县财政局"],
  ["", "农民", "农民"],
  ["Harbour Trust", "President", "Harbour Trust, President"],
  ["Harbour Trust", "", "Harbour Trust"],
  ["", "", ""],
])("names the unit once: %s and %s", (unit, post, line) => {
  expect(unitAndPost({ unit, post })).toBe(line)
})
