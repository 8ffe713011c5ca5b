import { writeFileSync } from "node:fs"
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest"
import { z } from "zod"
import { clock } from "@/lib/platform/clock"
import { COMMAND_LINES, PLAN_LINE } from "@/tests/support/releases/command-lines"
import { commandSurface } from "@/tests/support/releases/command-surface"
import { changesIn, lostFrom, surfaceShape } from "@/tests/support/releases/compare"
import { installObservers } from "@/tests/support/releases/observe"
import {
  fileOf,
  RECORDED_AT,
  RECORDING,
  RELEASES,
  readRecord,
  releasesAfter,
  SETTINGS_FOR,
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

const fromSource = sourceSurface()

describe.each(RELEASES)("programs written for %s keep working", (release) => {
  const runs = readRecord(release, "runs.json", z.record(z.string(), answerShape))
  let now: Awaited<ReturnType<typeof commandSurface>>
  beforeAll(async () => {
    for (const [name, value] of Object.entries(SETTINGS_FOR[release] ?? {})) vi.stubEnv(name, value)
    now = await commandSurface(Object.keys(runs), release).finally(() => vi.unstubAllEnvs())
  })

  it("has every command, flag, choice, setting, address, field of a file and heading", () => {
    const recorded = readRecord(release, "commands.json", surfaceShape)
    expect(lostFrom(recorded, { ...fromSource, ...now.surface })).toEqual([])
  })

  it.each(Object.keys(runs))("huiwu %s", (line) => {
    expect(changesIn(runs[line], now.answers[line])).toEqual([])
  })

  it("has a recorded answer of every command with --json", () => {
    const withJson = Object.entries(readRecord(release, "commands.json", surfaceShape))
      .filter(([subject, flags]) => subject.startsWith("flags of ") && flags.includes("--json"))
      .map(([subject]) => subject.replace("flags of ", ""))
    const onDatabase = releasesAfter("62881751").includes(release)
      ? Object.keys(readRecord(release, "database-runs.json", surfaceShape))
      : []
    const answered = [
      ...Object.keys(runs).filter((line) => runs[line]?.json !== undefined),
      ...onDatabase.filter((line) => line.includes("--json")),
    ]
    expect(withJson).toContain("conflicts")
    expect(withJson.filter((command) => !answered.some((line) => line.startsWith(`${command} `)))).toEqual([])
  })
})
