import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterAll, afterEach, expect, it, vi } from "vitest"
import { main } from "@/lib/cli/main"
import { readPlanFile } from "@/lib/cli/seat/plan-file"
import { commandOf } from "@/tests/support/command"
import { changesIn } from "@/tests/support/releases/compare"
import { fileOf, INPUTS, RELEASES } from "@/tests/support/releases/recorded"

const folder = mkdtempSync(path.join(tmpdir(), "huiwu-earlier-"))
afterAll(() => rmSync(folder, { recursive: true }))
afterEach(() => vi.unstubAllEnvs())

it.each(RELEASES)("the seating plan file of %s is read whole", (release) => {
  const file = fileOf(release, "plan.json")
  const stored = JSON.parse(readFileSync(file, "utf8"))
  const read = readPlanFile(file, "zh-CN")
  expect(read.assignments).toHaveLength(10)
  expect(changesIn({ ...stored, meeting: { ...stored.meeting, kind: "PLENARY" } }, read)).toEqual([])
})

it("a plan file of the first release keeps its severities under today's names", () => {
  const stored = JSON.parse(readFileSync(fileOf("e991d55", "plan.json"), "utf8"))
  stored.customs.severities = { a: "refuse", b: "block", c: "warn", d: "ignore", e: "blocksGate" }
  const file = path.join(folder, "plan.json")
  writeFileSync(file, JSON.stringify(stored))
  expect(readPlanFile(file, "zh-CN").customs.severities).toEqual({
    a: "blocksSaving",
    b: "blocksPublishing",
    c: "warning",
    d: "hidden",
    e: "blocksGate",
  })
})

it.each(["1", "2"])("HUIWU_OUTPUT_VERSION=%s is refused by name", async (version) => {
  vi.stubEnv("HUIWU_OUTPUT_VERSION", version)
  const refused = await commandOf(main)("conflicts", path.join(INPUTS, "clashes.csv"), "--json")
  expect(refused).toMatchObject({
    code: 2,
    out: "",
    err: expect.stringContaining("HUIWU_OUTPUT_VERSION no longer exists"),
  })
})
