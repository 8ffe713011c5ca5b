import { expect, it } from "vitest"
import { foldParallel, inLanes } from "@/lib/workflows/today/rules"
import type { CalendarEntry } from "@/lib/workflows/today/schema"

const entry = (id: string, from: number, to: number, heading: CalendarEntry["heading"] = null): CalendarEntry => ({
  id,
  title: id,
  from,
  to,
  heading,
  room: "第一会议室",
  eventId: "event",
  isMeal: false,
  personIds: [],
})

it("folds only the meetings that begin together under one heading", () => {
  const debates = { id: "debates", title: "分团审议" }
  const entries = [entry("a", 0, 60, debates), entry("b", 0, 90, debates), entry("c", 0, 30), entry("d", 0, 30)]
  const lines = foldParallel([...entries, entry("e", 120, 150, debates)])
  expect(lines.map(({ title, to, parallel, room }) => [title, to, parallel, room])).toEqual([
    ["分团审议", 90, 2, ""],
    ["c", 30, 1, "第一会议室"],
    ["d", 30, 1, "第一会议室"],
    ["e", 150, 1, "第一会议室"],
  ])
})

it("gives a block that would cover another a row of its own", () => {
  const lanes = inLanes([entry("c", 60, 90), entry("a", 0, 60), entry("b", 30, 45)])
  expect(lanes.map((lane) => lane.map(({ id }) => id))).toEqual([["a", "c"], ["b"]])
})
