import { mkdtempSync, readdirSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest"
import { openDemoDatabase } from "@/lib/cli/demo/database"
import { launch } from "@/lib/cli/launch"
import { main } from "@/lib/cli/main"
import { options } from "@/lib/cli/options"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { DEFAULT_ZONE, stampOf } from "@/lib/kernel/zoned"
import { clock, followClock } from "@/lib/platform/clock"
import { closeDb, db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf } from "@/lib/workflows/by-hand/queries/texts"
import { makeDatabase } from "@/tests/support/clone"
import type { TestDatabase } from "@/tests/support/clone-database"
import { commandOf } from "@/tests/support/command"
import { forgetDatabase } from "@/tests/support/forget-database"
import { freePort } from "@/tests/support/free-port"
import { get } from "@/tests/support/releases/visitor"
import { ask, wholeState } from "@/tests/support/whole-state"

const fixture = (name) => `tests/fixtures/shifted-times/${name}.huiwu`
const SESSION = "云溪县第十九届人民代表大会第二次会议"
const data = mkdtempSync(path.join(tmpdir(), "huiwu-times-"))
const huiwu = (...words) => commandOf(main)(...words, "--data", data)
const start = commandOf((argv) => launch({ ...options(argv), mode: "start" }))
let database: TestDatabase

/** Restores a back-up onto a server in `zone`. Returns what the command printed. */
async function restore(name, zone, now = "2027-01-04T02:00:00Z") {
  await closeDb()
  await database?.drop()
  rmSync(path.join(data, "backups"), { recursive: true, force: true })
  forgetDatabase()
  followClock(Date.parse(now))
  database = await makeDatabase()
  await ask(database.url, `ALTER DATABASE ${new URL(database.url).pathname.slice(1)} SET timezone = '${zone}'`)
  vi.stubEnv("DATABASE_URL", database.url)
  vi.stubEnv("NEXTAUTH_SECRET", "the-made-up-secret-of-a-recorded-release")
  const { code, out, err } = await huiwu("restore", fixture(name))
  if (code !== 0) throw new Error(err)
  return out
}
afterAll(async () => {
  followClock(Date.now())
  await closeDb()
  await database.drop()
  vi.unstubAllEnvs()
  rmSync(data, { recursive: true })
})

/** Worked out from shifted times, and kept as people saw them. */
const DERIVED = ["Task.dueAt", "Task.doneForStart", "HandMessage.due"]

/** The times in 2027 of every column, which are those that were typed or follow from them. */
async function typedTimes() {
  const columns = await ask(
    database.url,
    `SELECT table_name AS t, column_name AS c FROM information_schema.columns
     WHERE table_schema = 'public' AND udt_name = 'timestamptz' AND table_name <> '_prisma_migrations'`,
  )
  const selects = columns
    .filter(({ t, c }) => !DERIVED.includes(`${t}.${c}`))
    .map(({ t, c }) => `SELECT '${t}.${c}' AS name, "${c}" AS at FROM "${t}"`)
  // The database's own clock fills in some columns during the repair.
  const rows = await ask(
    database.url,
    `SELECT * FROM (${selects.join(" UNION ALL ")}) cells
     WHERE at BETWEEN '2027-01-06' AND '2027-12-31' AND name !~ 'ApiChange|createdAt' ORDER BY 1, 2`,
  )
  return rows.map(({ name, at }) => `${name} ${stampOf(at, DEFAULT_ZONE)}`)
}

const starts = (meetings) => meetings.map(({ startsAt }) => stampOf(new Date(startsAt), DEFAULT_ZONE)).sort()
const eventCalled = (title) => db().event.findFirstOrThrow({ where: { title } })
const published = async (title) => latestPublished(db(), (await eventCalled(title)).id)
const PUBLISHED = ["2027-01-12 15:00", "2027-01-13 09:00", "2027-01-13 14:30", "2027-01-14 09:30", "2027-01-14 15:00"]

async function admin() {
  const { id, role } = await db().user.findUniqueOrThrow({ where: { loginName: "admin" } })
  return { kind: "user", id, name: "admin", role }
}
async function calendarOf(title) {
  const { id: eventId } = await eventCalled(title)
  const { id } = await db().participation.findFirstOrThrow({ where: { eventId, person: { name: "王伟" } } })
  const { value } = await linkTokensFor(await admin(), eventId, [id])
  return (await get(`${value[0].path}/calendar.ics`)).text()
}
const AT_NINE = /DTSTART[^:]*:20270121T(?:010000Z|090000\r)/

let typed: string[]
beforeAll(async () => {
  await restore("utc", "UTC")
  typed = await typedTimes()
})

test("data written in UTC and restored onto a server in Beijing time is right, and is not shifted", async () => {
  expect(await restore("utc", "Asia/Shanghai")).not.toContain("repair-times")
  const before = await wholeState(database.url)
  expect(await huiwu("repair-times")).toMatchObject({ code: 0, out: expect.stringContaining("No shifted times") })
  expect(await wholeState(database.url)).toEqual(before)
  expect(starts(await db().meeting.findMany({ where: { title: "预算审查会" } }))).toEqual(["2027-01-21 09:00"])
  expect(await calendarOf("预算审查会")).toMatch(AT_NINE)
  expect((await huiwu("audit", "verify")).code).toBe(0)
})

describe.each([
  ["written in Beijing time", "beijing", "Asia/Shanghai"],
  ["written in Beijing time and restored onto a server in UTC", "beijing", "UTC"],
  ["written in UTC, then used further in Beijing time", "moved", "Asia/Shanghai"],
])("data %s", (_, name, zone) => {
  test("is refused with the cause and the command, and the command backs it up and gives the typed times", async () => {
    expect(await restore(name, zone)).toContain("huiwu repair-times")
    const shifted = await typedTimes()
    expect(shifted).not.toEqual(typed)
    await expect(start("--data", data, "--port", String(await freePort()))).rejects.toThrow(
      /UTC\+08:00.*8 hours off.*huiwu repair-times/,
    )
    expect(await huiwu("doctor")).toMatchObject({ code: 1, out: expect.stringMatching(/✗ .*huiwu repair-times/) })
    expect(await typedTimes()).toEqual(shifted)

    expect(await huiwu("repair-times")).toMatchObject({ code: 0, out: expect.stringContaining("预算审查会: 3") })
    expect(readdirSync(path.join(data, "backups"))).toContainEqual(expect.stringMatching(/^replaced-/))
    expect(typed.length).toBeGreaterThan(100)
    expect(await typedTimes()).toEqual(typed)
    const task = await db().task.findFirstOrThrow({ where: { title: "印发名册", event: { title: SESSION } } })
    expect(stampOf(task.dueAt, DEFAULT_ZONE)).toBe("2027-01-08 17:00")
    expect(starts(await db().meeting.findMany({ where: { event: { startsOn: "2028-01-11" } } }))).toEqual([
      "2028-01-11 15:00",
      "2028-01-12 09:00",
      "2028-01-12 14:30",
      "2028-01-13 09:30",
      "2028-01-13 16:00",
    ])

    // The draft's move to 16:00 is not published with the correction.
    expect(starts((await published(SESSION)).snapshot.meetings)).toEqual(PUBLISHED)
    expect(await calendarOf("预算审查会")).toMatch(AT_NINE)
    const { matters } = await untoldFor(await admin(), clock.now(), (await eventCalled("预算审查会")).id)
    expect((await groupTextOf(matters[0])).text).toContain("09:00–10:30")
    const waiting = (await untoldFor(await admin(), clock.now(), (await eventCalled(SESSION)).id)).matters
      .flatMap(({ open }) => open)
      .filter(({ messages }) => messages.some(({ kind }) => kind === "meals"))
    expect(new Set(waiting.map(({ words }) => words.lines.some(({ text }) => text.includes("12:00"))))).toEqual(
      new Set([true]),
    )
    const visit = await db().outboxMessage.findFirstOrThrow({
      where: { kind: "visit" },
      orderBy: { createdAt: "desc" },
    })
    expect(visit.payload.text).toContain("09:00–10:00")

    expect((await huiwu("audit", "verify")).code).toBe(0)
    expect((await huiwu("repair-times")).out).toContain("No shifted times")
  })
})

test("meetings that are over, also of an archived event, are corrected without notifying anybody", async () => {
  await restore("beijing", "Asia/Shanghai", "2027-02-01T02:00:00Z")
  await db().event.updateMany({ where: { title: SESSION }, data: { archivedAt: clock.now() } })
  const counts = () =>
    Promise.all([db().notice.count(), db().outboxMessage.count(), db().handMessage.count(), db().planVersion.count()])
  const before = await counts()
  expect((await huiwu("repair-times")).code).toBe(0)
  expect(await counts()).toEqual(before)
  expect(starts((await published(SESSION)).snapshot.meetings)).toEqual(PUBLISHED)
  expect(await calendarOf("预算审查会")).toMatch(AT_NINE)
  expect((await eventCalled(SESSION)).archivedAt).not.toBeNull()
})

test("a room that was booked during a shifted meeting's true time becomes a conflict, and the guards are back", async () => {
  await restore("beijing", "Asia/Shanghai")
  const atNine = { from: new Date("2027-01-21T01:00:00Z"), to: new Date("2027-01-21T02:00:00Z") }
  await db().occupancy.updateMany({ where: { title: "信访接待" }, data: atNine })
  const guards = () =>
    ask(
      database.url,
      "SELECT conname FROM pg_constraint UNION ALL SELECT tgname FROM pg_trigger WHERE tgenabled = 'O' ORDER BY 1",
    )
  const before = await guards()
  expect((await huiwu("repair-times")).code).toBe(0)
  const holds = await db().occupancy.findMany({
    where: { subjectKind: "ROOM", from: atNine.from },
    orderBy: { cause: "asc" },
  })
  expect(holds).toMatchObject([
    { title: "信访接待", exclusive: true },
    { title: "预算审查会", exclusive: false },
  ])
  expect(await guards()).toEqual(before)
})

test("a back-up that was written in Beijing time passes its trial", async () => {
  expect(await huiwu("backup", "verify", fixture("beijing"))).toMatchObject({ code: 0 })
})

test("after a start on an external database, commands without DATABASE_URL refuse its data directory", async () => {
  await restore("beijing", "Asia/Shanghai")
  await expect(start("--data", data, "--port", String(await freePort()))).rejects.toThrow("repair-times")
  vi.stubEnv("DATABASE_URL", "")
  for (const words of [["repair-times"], ["backup", path.join(data, "empty.huiwu")], ["claim"]])
    expect(await huiwu(...words)).toMatchObject({ code: 1, err: expect.stringContaining("DATABASE_URL is not set") })
  await expect(openDemoDatabase(data)).rejects.toThrow("holds real data")
  expect(readdirSync(data)).not.toContain("postgres")
})

test("a database without tables is neither backed up nor called sound", async () => {
  const empty = await makeDatabase(null)
  vi.stubEnv("DATABASE_URL", empty.url)
  for (const words of [["repair-times"], ["backup", path.join(data, "empty.huiwu")]])
    expect(await huiwu(...words)).toMatchObject({ code: 1, err: expect.stringContaining("holds no data") })
  await empty.drop()
})
