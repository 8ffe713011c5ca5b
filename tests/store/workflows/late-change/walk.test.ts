import { afterEach, beforeAll, beforeEach, expect, it, vi } from "vitest"
import { AT_THE_DESK, CHANGE_KINDS } from "@/lib/core/contracts/change-kinds"
import { clock } from "@/lib/platform/clock"
import { RESPONDERS } from "@/lib/workflows/publishing/queries/responders"
import { type KeptRows, keepRows } from "@/tests/support/actions/kept-world"
import { freshDatabase } from "@/tests/support/database"
import { ALL_ROUNDS, rounds } from "@/tests/support/rounds"
import { at } from "../publishing/session"
import { closeFirstMeeting, makeOffice, type Office } from "./walk/office"
import { type Reading, readOffice } from "./walk/reading"
import { WAYS } from "./walk/step"
import { ABSENCE_STEPS } from "./walk/steps-absence"
import { LIST_STEPS } from "./walk/steps-list"
import { LOSS_STEPS } from "./walk/steps-losses"
import { LAST_STEP, MEETING_STEPS } from "./walk/steps-meetings"
import { Walk } from "./walk/walk"

freshDatabase()

const STEPS = [...ABSENCE_STEPS, ...LIST_STEPS, ...MEETING_STEPS, ...LOSS_STEPS]
const FIRST_MORNING = at("2027-01-12", "10:00")

let office: Office
let start: Reading
let kept: KeptRows
beforeAll(async () => {
  const now = vi.spyOn(clock, "now").mockReturnValue(at("2027-01-05", "10:00"))
  office = await makeOffice()
  now.mockReturnValue(FIRST_MORNING)
  await closeFirstMeeting(office)
  start = await readOffice()
  kept = await keepRows()
})
beforeEach(async () => {
  vi.spyOn(clock, "now").mockReturnValue(FIRST_MORNING)
  await kept.restore()
})
afterEach(() => void vi.restoreAllMocks())

it("has a step for every kind of change, at the desk for each kind that the desk takes, and by every way in", () => {
  const kindsBy = (ways: readonly string[]): string[] =>
    STEPS.filter(({ way }) => ways.includes(way)).map(({ kind }) => kind)
  expect(new Set(kindsBy(WAYS))).toEqual(new Set(CHANGE_KINDS))
  expect(new Set(kindsBy(["desk"]))).toEqual(new Set(AT_THE_DESK))
  expect(WAYS.filter((way) => kindsBy([way]).length === 0)).toEqual([])
})

it("begins in an office in which the reader sees things of every sort, and a closed meeting", () => {
  const places = ["seat", "bed", "bus", "meal", "car", "vote", "stop of a visit"]
  const roles = ["chair", "teller", "task", "area", "shift", "crew", "liaison", "contingency plan", "leader of a bus"]
  expect(new Set(start.holdings.map(({ sort }) => sort))).toEqual(
    new Set([...places, ...roles, "trip", "follow-up item"]),
  )
  expect(start.closedRolls).toEqual([expect.objectContaining({ length: 10 })])
})

it.each([
  ["lodging.beds", "phone", "replaced", /is absent \(substitute\) and holds: bed/],
  ["duty.shifts", "desk", "absent", /is absent \(leave\) and holds: shift/],
  ["cars.rides", "appointment", "absent", /is absent \(away\) and holds: car/],
  ["buses.riders", "form", "regrouped", /rides the bus of another delegation/],
])("fails without the answer %s", async (answer, way, kind, complaint) => {
  vi.spyOn(RESPONDERS.get(answer), "answer").mockResolvedValue({ lines: [] })
  const steps = STEPS.filter((step) => step.way === way && step.kind === kind)
  await expect(new Walk(office, start, 1).through(steps)).rejects.toThrow(complaint)
})

it.each(Array.from({ length: rounds(1, 2) }, (_, seed) => seed + 1))(
  "every change reaches everything and everybody by every way in, and undoing all restores the start (seed %i)",
  async (seed) => {
    const walk = new Walk(office, start, seed)
    await walk.through(STEPS)
    await walk.back({ singly: ALL_ROUNDS })
    await walk.take(LAST_STEP)
  },
  // One test of a hundred changes outlasts the usual patience on a busy machine.
  1_200_000,
)
