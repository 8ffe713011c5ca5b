// @module-tag long
import { afterAll, beforeAll, expect, it, vi } from "vitest"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { type KeptRows, keepRows } from "@/tests/support/actions/kept-world"
import { freshDatabase } from "@/tests/support/database"
import { forgetDatabase } from "@/tests/support/forget-database"
import { rounds } from "@/tests/support/rounds"
import { KINDS, POSTS, ROLE_KINDS, TASK } from "./week/cast"
import { readLinks } from "./week/links"
import { makeOffice, type Office } from "./week/office"
import { Oracle } from "./week/oracle"
import { BEFORE_SESSION, ROLE_TOUR, ROTA_TOUR, SECOND_DAYS, shorten, stepsOf, UNTOLD_BEFORE_LEAVE } from "./week/seeds"
import { FIRST_MORNING, STEP_NAMES, type Step, Week } from "./week/week"

freshDatabase()

const USUAL_SEEDS = [1, 106, 7002, 126, 958179, 982389, 982392, 466234, 310024, 720004].slice(0, rounds(3, 10))
const SEEDS = process.env.HUIWU_WEEK_SEEDS?.split(",").map(Number) ?? USUAL_SEEDS
/** How often a failing week is replayed to shorten it. */
const REPLAYS = Number(process.env.HUIWU_WEEK_REPLAYS ?? 12)

let office: Office
let kept: KeptRows
beforeAll(async () => {
  vi.spyOn(clock, "now").mockReturnValue(FIRST_MORNING)
  office = await makeOffice()
  kept = await keepRows()
})
afterAll(() => void vi.restoreAllMocks())

async function startWeek(): Promise<Week> {
  await kept.restore()
  forgetDatabase()
  const week = new Week(office, new Oracle())
  await week.look()
  return week
}

/** Takes steps until a rule is broken or a step throws. Steps with nothing to do are left out of the result. */
async function live(steps: readonly Step[]) {
  const week = await startWeek()
  const faults: { rule: string; detail: string }[] = week.oracle.faults
  const taken: Step[] = []
  const log: string[] = []
  for (const step of steps) {
    if (faults.length > 0) break
    const what = await week.take(step).catch((error: Error) => {
      faults.push({ rule: error.message, detail: error.stack })
      return "failed"
    })
    if (what === null) continue
    taken.push(step)
    log.push(`${taken.length}. ${step[0]} (${what})`)
  }
  return { faults, taken, log: [...log, ...week.oracle.lastTexts()] }
}

it("can take every step, understands sentences of every kind, and finds no fault on the way", async () => {
  const week = await startWeek()
  const taken = new Set<string>()
  for (const step of BEFORE_SESSION) if ((await week.take(step)) !== null) taken.add(step[0])
  const later = [...Object.values(SECOND_DAYS), ROTA_TOUR, ROLE_TOUR].flatMap((steps) => steps.map(([name]) => name))
  expect(new Set([...taken, ...later])).toEqual(new Set(STEP_NAMES))
  expect([...week.oracle.kindsRead]).toEqual(expect.arrayContaining([...KINDS]))
  expect([...new Set(week.oracle.faults.map(({ rule, detail }) => `${rule}: ${detail}`))]).toEqual([])
})

it.each(Object.entries(SECOND_DAYS))("yesterday stays and all counts agree: %s", async (_, steps) => {
  const { faults, taken, log } = await live(steps)
  expect(faults, log.join("\n")).toEqual([])
  expect(taken).toEqual(steps)
})

it("helpers know their shifts after every kind of change, and hear nothing of a draft", async () => {
  const { faults, taken, log } = await live(ROTA_TOUR)
  expect(faults, log.join("\n")).toEqual([])
  expect(taken).toEqual(ROTA_TOUR)
})

it("speakers, voters, drivers, hosts and guests know their part after every kind of change", async () => {
  const week = await startWeek()
  const log: string[] = []
  for (const step of ROLE_TOUR) log.push(`${step[0]} (${await week.take(step)})`)
  const faults = new Set(week.oracle.faults.map(({ rule, detail }) => `${rule}: ${detail}`))
  expect([...faults], [...log, ...week.oracle.lastTexts()].join("\n")).toEqual([])
  expect(log.filter((line) => line.endsWith("(null)"))).toEqual([])
  expect([...week.oracle.kindsRead]).toEqual(expect.arrayContaining([...ROLE_KINDS]))
})

it.each([1, 3])("a change that still waited when leave began is told on return (seed %i)", async (seed) => {
  const steps = UNTOLD_BEFORE_LEAVE.map((name, n): Step => [name, 100 * seed + n])
  const { faults, taken, log } = await live(steps)
  expect(faults, log.join("\n")).toEqual([])
  expect(taken).toEqual(steps)
})

it("no link and no message holds anything that only the draft says, until it is published", {
  tags: "ci",
}, async () => {
  const week = await startWeek()
  await week.take(["tell everybody", 1])
  const told = async () => ({
    pages: await readLinks(office),
    mails: await db().outboxMessage.count(),
    waiting: week.waiting,
  })
  // Opening a page counts as reading it.
  await readLinks(office)
  const before = await told()
  expect(Object.values(before.pages).join()).toContain(TASK)
  expect(Object.values(before.pages).join()).toContain(POSTS[2])
  const moves = Array.from({ length: 8 }, (_, seed): Step => ["move in the draft", seed + 1])
  for (const step of [...moves, ["cancel in the draft", 1] as const]) {
    const what = await week.take(step)
    expect(await told(), what).toEqual(before)
  }
  await week.take(["publish", 1])
  expect((await told()).pages).not.toEqual(before.pages)
})

it.each(SEEDS)("notices, past days and counts are right all week (seed %i)", { tags: "ci" }, async (seed) => {
  let result = await live(stepsOf(seed))
  const [first] = result.faults
  const failsAlike = async (steps: readonly Step[]): Promise<boolean> => {
    const replay = await live(steps)
    const isAlike = replay.faults.some(({ rule }) => rule === first.rule)
    if (isAlike) result = replay
    return isAlike
  }
  if (first) await shorten(result.taken, failsAlike, REPLAYS)
  const faults = [...new Set(result.faults.map(({ rule, detail }) => `${rule}: ${detail}`))]
  expect(faults.length, [`HUIWU_WEEK_SEEDS=${seed}`, ...faults.slice(0, 6), ...result.log, ""].join("\n")).toBe(0)
})
