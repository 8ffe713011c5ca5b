import { spawnSync } from "node:child_process"
import { expect, test } from "vitest"

const run = (task: string) =>
  spawnSync(process.execPath, ["tests/support/scripts/watched-task.mjs", task], { encoding: "utf8", timeout: 120_000 })

test("a task that gets no processor for five times its limit finishes", () => {
  expect(run("waits")).toMatchObject({ status: 0, stdout: "finished\n" })
})

test("a task that never yields is ended with its process", () => {
  expect(run("spins")).toMatchObject({ signal: "SIGKILL", stdout: "" })
})
