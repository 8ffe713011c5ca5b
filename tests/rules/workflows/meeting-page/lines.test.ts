import { expect, test } from "vitest"
import { pageLines } from "@/lib/workflows/meeting-page/rules"

const line = (area, state, stage = "before", order = 10) => ({
  area,
  state,
  stage,
  order,
  label: area,
  text: "",
  action: null,
})
const work = (area, findings = [], tasks = []) => ({ area, ownerId: "owner", findings, tasks })
const finding = (severity, waived = null) => ({ severity, waived })
const generic = ({ area }) => line(area, "done", "before", 70)

test.each([
  ["nothing against it", [], [{ status: "DONE" }], "done"],
  ["an open task", [], [{ status: "OPEN" }], "open"],
  ["a warning", [finding("warning")], [{ status: "OPEN" }], "attention"],
  ["a finding that blocks", [finding("blocksGate")], [], "blocked"],
  ["a waived finding", [finding("blocksGate", {})], [], "done"],
])("a line that its noun calls done, with %s", (_, findings, tasks, state) => {
  expect(pageLines([line("seats", "done")], [work("seats", findings, tasks)], generic)).toMatchObject([{ state }])
})

test("findings stand once, on the first line of their area; an area with work gets a line, and one without gets none", () => {
  const given = [line("checkIn", "none", "after"), line("checkIn", "open", "during"), line("venue", "done")]
  const areas = [work("checkIn", [finding("warning")]), work("materials", [], [{ status: "OPEN" }]), work("security")]
  expect(pageLines(given, areas, generic).map(({ area, stage, state }) => `${stage} ${area} ${state}`)).toEqual([
    "before venue done",
    "before materials open",
    "during checkIn attention",
    "after checkIn none",
  ])
})
