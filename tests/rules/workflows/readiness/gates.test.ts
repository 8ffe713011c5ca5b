import { expect, test } from "vitest"
import { findAll } from "@/lib/core/findings/rules/find"
import { meetingChecks } from "@/lib/core/meetings/checks"
import { fromMinutes } from "@/lib/kernel/interval"
import { type Reached, readinessRows } from "@/lib/workflows/readiness/rules/board"
import { type GateClosed, gatesOf, signedFor } from "@/lib/workflows/readiness/rules/gates"
import { CHECKS, type EventSnapshot } from "@/lib/workflows/readiness/rules/registry"
import { iso, NINE, soundTask } from "./clean-event"
import { cleanDay } from "./day-faults"
import { cleanNotices } from "./notice-faults"

const EVE = NINE - 900
const MIDNIGHT = NINE - 540
const DETAILS = CHECKS.filter(({ words }) => words === "details" || words === "documents")

/** The clean event at 18:00 on its eve, with three people who have not replied and three overdue tasks. */
function onTheEve() {
  const { letters, units } = cleanNotices()
  const prints: EventSnapshot["prints"][number][] = []
  const event = { ...cleanDay(), letters, units, prints, seating: [], tasks: [], now: EVE }
  event.notices.unanswered.push("d4", "d5", "d6")
  event.work.push(...["a", "b", "c"].map((id) => soundTask(id, { meetingId: "p0", dueAt: iso(EVE - 60) })))
  return event
}
type Eve = ReturnType<typeof onTheEve>

const rowsOf = (event: Eve) =>
  readinessRows(
    event,
    findAll<EventSnapshot>(DETAILS, event, {}).map((finding) => ({ ...finding, waived: null })),
    [],
    new Map(),
  )
const groundOf = ({ event, now, work }: Eve) => ({ zone: event.zone, now, work, works: () => true, published: true })
const firstGates = (event: Eve, closings: GateClosed[] = []) =>
  gatesOf(rowsOf(event), closings, groundOf(event)).filter(({ row }) => row.id === "p0")

/** Whether the eve gate and the two-hour gate, both signed on the eve, are closed after a change. */
function closedAfter(change: (event: Eve) => unknown, before: (event: Eve) => unknown = () => null): boolean[] {
  const [signed, changed] = [onTheEve(), onTheEve()]
  before(signed)
  change(changed)
  const closings = firstGates(signed).map(({ gate, start, reds }) => ({
    ...signedFor(reds.map(({ finding }) => finding)),
    meetingId: "p0",
    gate,
    startsAt: start,
    reason: "已知情",
    at: fromMinutes(EVE),
    byName: "周海燕",
  }))
  return firstGates(changed, closings).map(({ closed }) => closed)
}
const inLastTask = (change: object) => (event: Eve) => Object.assign(event.work.at(-1) ?? {}, change)
const unconfirmedAt = (now: number) => (event: Eve) => {
  event.now = now
  for (const { rostrum } of event.stages) for (const person of rostrum) person.confirmedAt = EVE
}

test.each<[string, (event: Eve) => unknown, boolean[]]>([
  ["one more reply", ({ notices }) => notices.unanswered.shift(), [true, true]],
  ["one of three overdue tasks finished", inLastTask({ status: "DONE" }), [true, true]],
  ["one more person who has not replied", ({ notices }) => notices.unanswered.push("d7"), [false, false]],
  ["another person in the place of one", ({ notices }) => notices.unanswered.splice(0, 1, "d7"), [false, false]],
  ["the same person with another fault", ({ notices }) => notices.never.push("d4"), [false, false]],
  ["another overdue task of the same title", inLastTask({ id: "d" }), [false, false]],
  ["a task that is overdue a second time", inLastTask({ dueAt: iso(EVE - 30) }), [false, false]],
  [
    "a namesake who has not replied",
    ({ plan, notices }) => {
      Object.assign(plan.participants[7] ?? {}, { name: plan.participants[4]?.name })
      notices.unanswered.push("d7")
    },
    [false, false],
  ],
  ["the last minute of the eve", unconfirmedAt(MIDNIGHT - 1), [true, true]],
  ["midnight, when the rostrum has to confirm again", unconfirmedAt(MIDNIGHT), [true, false]],
  ["the last minute before the meeting", unconfirmedAt(NINE - 1), [true, false]],
  ["the start of the meeting, with more tasks overdue", unconfirmedAt(NINE), [true, true]],
])("signed gates after %s", (_, change, closed) => {
  expect(closedAfter(change)).toEqual(closed)
})

test("a gate that nobody signed stays open after its meeting", () => {
  expect(firstGates({ ...onTheEve(), now: NINE + 600 }).map(({ closed }) => closed)).toEqual([false, false])
})

test("a stale card opens a gate, a stale chart does not, and a signature covers only the cards it was given for", () => {
  const stale =
    (cards: string[], sheets: string[] = []) =>
    ({ prints }: Eve) =>
      prints.push({
        meetingId: "p0",
        title: "",
        cards: cards.length,
        sheets: sheets.length,
        marks: [...cards, ...sheets],
      })
  expect(closedAfter(stale(["王建国"]))).toEqual([false, false])
  expect(closedAfter(stale([], ["座次图"]))).toEqual([true, true])
  expect(closedAfter(stale(["李龚"]), stale(["王建国"]))).toEqual([false, false])
  expect(closedAfter(stale(["李龚"]), stale(["王建国", "李龚"]))).toEqual([true, true])
})

test("a run sheet without faults makes the script of its meeting green", () => {
  const event = onTheEve()
  event.sheets.splice(2, 1)
  const lights = rowsOf(event)
    .filter(({ id }) => ["p1", "p2", "m0"].includes(id))
    .map(({ cells }) => cells.find(({ area }) => area === "script")?.light)
  expect(lights.slice(0, 2)).toEqual(["green", "amber"])
  expect(lights[2]).toBe("none")
})

/** The first meeting's gates when nothing is red. */
function faultlessGates(event: Eve, context: Partial<Parameters<typeof gatesOf>[2]> = {}) {
  const rows = readinessRows(event, [], [], new Map())
  return gatesOf(rows, [], { ...groundOf(event), ...context }).filter(({ row }) => row.id === "p0")
}

test("the eve's gate opens on the last working day before the meeting, the other on its day", () => {
  const opening = (works: (day: string) => boolean) =>
    faultlessGates(onTheEve(), { works }).map(({ opensAt }) => opensAt)
  expect(opening(() => true)).toEqual([MIDNIGHT - 1440, MIDNIGHT].map(fromMinutes))
  expect(opening((day) => day <= "2027-01-08")).toEqual([MIDNIGHT - 5 * 1440, MIDNIGHT].map(fromMinutes))
})

test("a gate is ready when the plan is published and the tasks of its time are done", () => {
  const event = onTheEve()
  const ready = (published: boolean) => faultlessGates(event, { published }).map((gate) => gate.ready)
  const finishUntil = (minute: number) => {
    for (const task of event.work) if ((task.dueAt ?? "") <= iso(minute)) task.status = "DONE"
  }
  expect(ready(true)).toEqual([false, false])
  finishUntil(MIDNIGHT)
  expect(ready(true)).toEqual([true, false])
  finishUntil(NINE)
  expect([ready(true), ready(false)].flat()).toEqual([true, true, false, false])
})

test("通知 is green only when everybody of the meeting was reached, and a cell says what it counts", () => {
  const event = onTheEve()
  event.work.push(soundTask("sent", { meetingId: "p0", area: "notice", status: "DONE" }))
  const cellOf = (wanted: string, reached: Reached) =>
    readinessRows(event, [], [], reached)
      .find(({ id }) => id === "p0")
      ?.cells.find(({ area }) => area === wanted)
  const allBut = (...ids: string[]) => new Map(event.plan.participants.map(({ id }) => [id, !ids.includes(id)]))
  expect(cellOf("notice", new Map())?.light).toBe("none")
  expect(cellOf("notice", allBut("d1", "d2"))).toMatchObject({ light: "pending", count: 2, counted: "unreached" })
  expect(cellOf("notice", allBut("s0"))?.light).toBe("green")
  expect(cellOf("equipment", allBut())).toMatchObject({ light: "pending", counted: "tasks" })
})

test.each([
  ["1-3", 0],
  ["一至三层", 0],
  ["１～２Ｆ", 0],
  ["2-3", 1],
  ["11", 1],
  ["二十一层", 1],
  ["1号楼3层", 1],
])("a wheelchair in a hall on the floors %s is %i finding", (floor, count) => {
  const event = onTheEve()
  Object.assign(event.plan.rooms[0] ?? {}, { floor })
  expect(meetingChecks.find(event).filter(({ code }) => code === "not_step_free")).toHaveLength(count)
})

test("团长 as chair is a finding while nobody is one", () => {
  const found = (duty: string) => {
    const event = onTheEve()
    event.plan.meetings[0]?.scopes.push({ role: "CHAIR", kind: "HEADS", ref: "", participationId: null })
    for (const person of event.plan.participants) person.duty = duty
    return meetingChecks.find(event).filter(({ code }) => code === "scope_without_people")
  }
  expect([found("团长"), found("")]).toMatchObject([[], [{ meetingIds: ["p0"] }]])
})
