import { readFileSync, writeFileSync } from "node:fs"
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest"
import { z } from "zod"
import { clock } from "@/lib/platform/clock"
import { BREAKS, unexplained } from "@/tests/support/releases/breaks"
import { COMMAND_LINES, PLAN_LINE } from "@/tests/support/releases/command-lines"
import { commandSurface } from "@/tests/support/releases/command-surface"
import { changesIn, lostFrom, surfaceShape } from "@/tests/support/releases/compare"
import { installObservers } from "@/tests/support/releases/observe"
import {
  fileOf,
  LAST_RELEASE,
  RECORDED_AT,
  RECORDING,
  readRecord,
  writeRecord,
} from "@/tests/support/releases/recorded"
import { answerShape, runLine, withoutSentences } from "@/tests/support/releases/run-command"
import { sourceSurface } from "@/tests/support/releases/source-surface"

// Files share their modules: the observers hear only schemas that are loaded anew.
vi.hoisted(() => vi.resetModules())
const removeObservers = installObservers()
const stopped = vi.spyOn(clock, "now").mockReturnValue(RECORDED_AT)
afterAll(() => {
  stopped.mockRestore()
  removeObservers()
  vi.resetModules()
})

if (RECORDING) {
  writeFileSync(fileOf(RECORDING, "plan.json"), JSON.stringify((await runLine(PLAN_LINE, RECORDING)).file))
  const { surface, answers } = await commandSurface(COMMAND_LINES, RECORDING)
  writeRecord(RECORDING, "commands.json", { ...sourceSurface(), ...surface })
  writeRecord(
    RECORDING,
    "runs.json",
    Object.fromEntries(Object.entries(answers).map(([line, answer]) => [line, withoutSentences(answer)])),
  )
}

it.each(Object.keys(BREAKS))("the changelog gives the step for %s", (name) => {
  const [, steps] = readFileSync("CHANGELOG.md", "utf8").split(/^### /m)
  expect(steps).toContain(name)
})

const fromSource = sourceSurface()

describe("programs written for the last release keep working", () => {
  const release = LAST_RELEASE
  const runs = readRecord(release, "runs.json", z.record(z.string(), answerShape))
  let now: Awaited<ReturnType<typeof commandSurface>>
  beforeAll(async () => {
    now = await commandSurface(Object.keys(runs), release)
  })

  it("has every command, flag, choice, setting, address, field of a file and heading", () => {
    const recorded = readRecord(release, "commands.json", surfaceShape)
    expect(unexplained("commands.json", lostFrom(recorded, { ...fromSource, ...now.surface }))).toEqual([])
  })

  it.each(Object.keys(runs))("huiwu %s", (line) => {
    expect(unexplained(line, changesIn(runs[line], now.answers[line]))).toEqual([])
  })

  it("has a recorded answer of every command with --json", () => {
    const withJson = Object.entries(readRecord(release, "commands.json", surfaceShape))
      .filter(([subject, flags]) => subject.startsWith("flags of ") && flags.includes("--json"))
      .map(([subject]) => subject.replace("flags of ", ""))
    const onDatabase = Object.keys(readRecord(release, "database-runs.json", surfaceShape))
    const answered = [
      ...Object.keys(runs).filter((line) => runs[line]?.json !== undefined),
      ...onDatabase.filter((line) => line.includes("--json")),
    ]
    expect(withJson).toContain("conflicts")
    expect(withJson.filter((command) => !answered.some((line) => line.startsWith(`${command} `)))).toEqual([])
  })
})
