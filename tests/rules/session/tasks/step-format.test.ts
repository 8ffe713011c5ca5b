import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { blankTask } from "@/lib/session/tasks/rules/task"
import { taskRecord } from "@/lib/session/tasks/schema"
import { taskStepFormat } from "@/lib/session/tasks/schema/step"

test("a step of an earlier release reads whole, as tasks of today", () => {
  const stored = JSON.parse(readFileSync("tests/fixtures/frozen/task-step-1.json", "utf8"))
  const step = taskStepFormat.open(stored)
  expect(step).toMatchObject(stored)
  expect(step.after).toHaveLength(2)
  // Undo compares them with the tasks as they are.
  expect(step.after).toEqual(taskRecord.array().parse(stored.after))
})

test("a step keeps every field of a task", () => {
  const { after } = taskStepFormat.freeze({ before: [], after: [blankTask("task")] })
  expect(Object.keys(after[0] ?? {}).sort()).toEqual(Object.keys(taskRecord.shape).sort())
})
