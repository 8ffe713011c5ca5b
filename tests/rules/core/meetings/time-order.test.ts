import { expect, test } from "vitest"
import { inTimeOrder } from "@/lib/core/meetings/rules/tree"

test("meetings are listed by time, a heading with its first meeting, and those without a time last", () => {
  const meetings = [
    { id: "open", parentId: null, from: null },
    { id: "late", parentId: null, from: 50 },
    { id: "heading", parentId: null, from: null },
    { id: "second", parentId: "heading", from: 60 },
    { id: "first", parentId: "heading", from: 20 },
    { id: "parallel", parentId: "gone", from: 50 },
    { id: "early", parentId: null, from: 10 },
  ]
  expect(inTimeOrder(meetings, ({ from }) => from).map(({ meeting, depth }) => `${meeting.id} ${depth}`)).toEqual([
    "early 0",
    "heading 0",
    "first 1",
    "second 1",
    "late 0",
    "parallel 0",
    "open 0",
  ])
})
