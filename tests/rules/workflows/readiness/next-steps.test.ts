import { describe, expect, it } from "vitest"
import type { EventStage } from "@/lib/core/events/rules/stage"
import { type Preparation, preparationSteps } from "@/lib/workflows/readiness/rules/next-steps"

const NOTHING: Preparation = {
  rooms: 0,
  people: 0,
  meetings: 0,
  seated: 0,
  unseated: 0,
  tasks: 0,
  unowned: 0,
  blocking: 0,
  published: false,
  changed: false,
  unanswered: 0,
  printed: false,
}
const READY = { ...NOTHING, rooms: 3, people: 300, meetings: 20, seated: 3, tasks: 12 }
const next = (now: Preparation, stage: EventStage = "preparing") =>
  preparationSteps(now, stage).find((step) => !step.done)

describe("what comes next", () => {
  it.each([
    ["an empty event", NOTHING, "venues", 0],
    ["rooms alone", { ...NOTHING, rooms: 3 }, "people", 0],
    ["people and meetings without seats", { ...READY, seated: 0 }, "seating", 0],
    ["somebody without a seat", { ...READY, unseated: 4 }, "seating", 4],
    ["tasks nobody owns", { ...READY, unowned: 2, blocking: 2 }, "tasks", 2],
    ["conflicts", { ...READY, blocking: 5 }, "solve", 5],
    ["nothing in the way", READY, "publish", 0],
    ["published and changed since", { ...READY, published: true, changed: true }, "publish", 0],
    ["published, not answered by all", { ...READY, published: true, unanswered: 31 }, "receipts", 31],
  ] as const)("%s", (_, now, step, count) => expect(next(now)).toEqual({ step, done: false, count }))

  it("is nothing when everybody has answered and the cards are printed", () => {
    expect(next({ ...READY, published: true, printed: true })).toBeUndefined()
  })

  it.each([
    ["published, nothing printed", { ...READY, published: true }, "published", "print"],
    ["changed during the session", { ...READY, published: true, changed: true }, "running", "publish"],
    [
      "during the session nobody is asked for receipts",
      { ...READY, published: true, unanswered: 31, printed: true },
      "running",
      "today",
    ],
    ["after the session, whatever was left", NOTHING, "over", "archive"],
    ["filed away", { ...READY, blocking: 2 }, "archived", undefined],
  ] as const)("%s", (_, now, stage, step) => expect(next(now, stage)?.step).toBe(step))
})
