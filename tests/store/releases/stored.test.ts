import { copyFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterAll, beforeAll, describe, expect, inject, it, vi } from "vitest"
import { z } from "zod"
import { main } from "@/lib/cli/main"
import { eventFor } from "@/lib/core/events/queries/access"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { clock } from "@/lib/platform/clock"
import { closeDb, db } from "@/lib/platform/db"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { findParts, PlanPair } from "@/lib/workflows/review/rules/compare"
import { makeDatabase } from "@/tests/support/clone"
import { cloneDatabase, TEMPLATE } from "@/tests/support/clone-database"
import { commandOf } from "@/tests/support/command"
import { FETCHED, fetchedSurface, parameterSurface } from "@/tests/support/releases/address-surface"
import { unexplained } from "@/tests/support/releases/breaks"
import { changesIn, lostFrom, surfaceShape } from "@/tests/support/releases/compare"
import { DATABASE_LINES, databaseSurface } from "@/tests/support/releases/database-lines"
import { installObservers } from "@/tests/support/releases/observe"
import {
  accessOf,
  backupOf,
  fileOf,
  LAST_RELEASE,
  RECORDED_AT,
  RECORDING,
  RELEASES,
  readRecord,
  releasesAfter,
  writeRecord,
} from "@/tests/support/releases/recorded"
import { compareWithBackup, unfilled } from "@/tests/support/releases/stored-rows"
import { act, actAs } from "@/tests/support/releases/visitor"
import { ask } from "@/tests/support/whole-state"

// The observers hear only schemas that have not parsed yet, and files share their modules.
vi.hoisted(() => vi.resetModules())

const removeObservers = installObservers()
const database = await makeDatabase()
const folder = mkdtempSync(path.join(tmpdir(), "huiwu-releases-"))
const huiwu = (...words: string[]) => commandOf(main)(...words, "--data", mkdtempSync(path.join(folder, "data-")))
vi.stubEnv("DATABASE_URL", database.url)

afterAll(async () => {
  await closeDb()
  await database.drop()
  rmSync(folder, { recursive: true })
  removeObservers()
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
  vi.resetModules()
})

if (RECORDING) {
  await (await import("@/tests/support/releases/make-stored")).makeStored(RECORDING, database.url)
  const { ids } = accessOf(RECORDING)
  const fetched = await fetchedSurface(FETCHED, ids)
  const unanswered = FETCHED.filter((address) => !(`answer of ${address}` in fetched))
  if (unanswered.length > 0) throw new Error(`These addresses are not answered:\n${unanswered.join("\n")}`)
  writeRecord(RECORDING, "addresses.json", { ...fetched, ...(await parameterSurface(ids)) })
  writeRecord(RECORDING, "database-runs.json", await databaseSurface(DATABASE_LINES, huiwu))
}

/** Replaces the database with an empty one. Without tables, the next command has to run every migration, which takes seconds. */
async function emptyDatabase({ hasTables = true } = {}): Promise<void> {
  await closeDb()
  await cloneDatabase(
    inject("databaseServer"),
    new URL(database.url).pathname.slice(1),
    hasTables ? TEMPLATE : "template0",
  )
}

describe.each(RELEASES)("the back-up of %s", (release) => {
  const { secret, loginName, ids } = accessOf(release)
  const isRecent = releasesAfter("c8b65e88").includes(release)
  beforeAll(async () => {
    await emptyDatabase({ hasTables: false })
    vi.stubEnv("NEXTAUTH_SECRET", secret)
    vi.spyOn(clock, "now").mockReturnValue(RECORDED_AT)
    const { file, key } = backupOf(release)
    const { code, err } = await huiwu("restore", file, ...(key === null ? ["--plain"] : []))
    if (code !== 0) throw new Error(err)
  })

  it("has rows in every table, and every cell of them is restored", async () => {
    const { tables, lost } = await compareWithBackup(database.url, backupOf(release))
    expect(tables.length).toBeGreaterThan(35)
    expect(await unfilled(release)).toEqual([])
    expect(lost, "a migration that changes stored values says how in tests/support/releases/migrated.ts").toEqual([])
  })

  const colleague = { kind: "user", id: "new", name: "新同事", role: "ORGANISER" } as const
  if (isRecent)
    it("still shares its directory, but not its veterans", async () => {
      const seen = (await db().person.findMany({ where: await joinablePersons(db(), colleague) })).map(
        ({ name }) => name,
      )
      expect((await officeSettingsOf()).sharing).toBe("on")
      expect(seen).toEqual(expect.arrayContaining(["王伟", "秦海峰"]))
      expect(seen).not.toContain("赵德厚")
    })
  else
    it("shares nothing until its administrator says so", async () => {
      const [opened] = await ask(
        database.url,
        `SELECT (SELECT count(*) FROM "Body" WHERE shared) + (SELECT count(*) FROM "Event" WHERE shared)
        + (SELECT count(*) FROM "Person" WHERE "keptFor" IS NOT NULL) AS rows`,
      )
      const seen = await db().person.count({ where: await joinablePersons(db(), colleague) })
      expect([Number(opened?.rows), seen, (await officeSettingsOf()).sharing]).toEqual([0, 0, "unasked"])
    })

  it("has no unpublished change in an event that was not edited since it was published", async () => {
    const administrator = { ...colleague, role: "ADMINISTRATOR" } as const
    const unedited = []
    for (const { id, draftRevision } of await db().event.findMany()) {
      const published = await latestPublished(db(), id)
      if (published?.draftRevision !== draftRevision) continue
      const { event } = await eventFor(administrator, id)
      const pair = new PlanPair(published.snapshot, planFormat.freeze(await draftPlan(db(), event)))
      unedited.push(findParts(pair))
    }
    expect(unedited.flat()).toEqual([])
  })

  it("has an audit log that verifies", async () => {
    expect((await huiwu("audit", "verify")).code).toBe(0)
  })

  if (release === LAST_RELEASE) {
    it("gives the same feeds, exports and answers, at addresses with the same parameters", async () => {
      await actAs(loginName)
      const recorded = readRecord(release, "addresses.json", surfaceShape)
      const fetched = Object.keys(recorded).flatMap((subject) => /^answer of (.*)/.exec(subject)?.[1] ?? [])
      expect(fetched).toContain("/feeds/[eventFeed]/calendar.ics")
      const now = { ...(await fetchedSurface(fetched, ids)), ...(await parameterSurface(ids, recorded)) }
      expect(unexplained("addresses.json", lostFrom(recorded, now))).toEqual([])
    })

    it.each([
      ["mail retry", 0],
      ["sessions shenhe", 0],
      ["unlock nobody", 1],
      ["unlock", 2],
      ["claim", 1],
      ["backup", 2],
      ["restore missing.huiwu", 1],
    ])("huiwu %s exits with %i", async (line, code) => {
      expect((await huiwu(...line.split(" "))).code).toBe(code)
    })

    it("gives the same answers to the commands that work on it", async () => {
      const recorded = readRecord(release, "database-runs.json", surfaceShape)
      expect(Object.keys(recorded)).not.toEqual([])
      const now = await databaseSurface(Object.keys(recorded), huiwu)
      expect(unexplained("database-runs.json", lostFrom(recorded, now))).toEqual([])
    })
  }

  if (isRecent) {
    it("lists who has yet to hear of a meeting or of a cancellation, and how the others were told", async () => {
      const { id, displayName: name, role } = await db().user.findUniqueOrThrow({ where: { loginName } })
      const waysIn = async (eventId: string | undefined) => {
        const { matters } = await untoldFor({ kind: "user", id, name, role }, RECORDED_AT, eventId)
        return matters.map(({ open, rest }) =>
          Object.fromEntries([
            ...open.map((line) => [line.name, "waits"]),
            ...rest.map((line) => [line.name, line.how]),
          ]),
        )
      }
      expect(await waysIn(ids.smallEventId)).toEqual([
        { 孟春华: "direct", 邵国庆: "via", 常玉梅: "waits", 戴立新: "waits" },
      ])
      expect(await waysIn(ids.cancelledEventId)).toEqual([
        { 孟春华: "message", 邵国庆: "waits", 常玉梅: "waits", 戴立新: "waits" },
      ])
    })

    it("words a waiting notice and a waiting cancellation from the present facts", async () => {
      const { id, displayName: name, role } = await db().user.findUniqueOrThrow({ where: { loginName } })
      for (const [eventId, text] of [
        [ids.smallEventId, "第一会议室"],
        [ids.cancelledEventId, "取消"],
      ]) {
        const { matters } = await untoldFor({ kind: "user", id, name, role }, RECORDED_AT, eventId)
        expect(matters[0].open[0].news.opening.body).toContain(text)
      }
      const informed = await db().participation.findMany({ where: { person: { name: "孟春华" } } })
      const facts = await db().heardFact.findMany({ where: { participationId: { in: informed.map(({ id }) => id) } } })
      // From 0.5.0, a fact stays as a record after it was told.
      const hasRecords = releasesAfter("70fa522fa").includes(release)
      expect(facts.filter(({ toldAt }) => !hasRecords || toldAt === null)).toEqual([])
    })

    it("can redo and undo its steps", async () => {
      await actAs(loginName)
      await act("undoOrRedo", { eventId: ids.eventId, stepId: ids.undoneStep, redo: true })
      await act("undoOrRedo", { eventId: ids.eventId, stepId: ids.doneStep })
      expect((await db().hotel.findMany()).map(({ name }) => name).sort()).toEqual(["听松楼", "迎宾楼"])
    })
  }
})

const eventFile = z.object({ tables: z.record(z.string(), z.array(z.unknown())) })

/** An import gives everything new ids, so rows are compared without them and in any order. */
const withoutIds = (json: string) =>
  eventFile.parse(JSON.parse(json.replace(/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, "ID"))).tables

/** Imports an event file and exports its event again. Returns what the second file lacks. */
async function lostByImport(file: string): Promise<string[]> {
  const again = path.join(mkdtempSync(path.join(folder, "export-")), "again.json")
  const tables = withoutIds(readFileSync(file, "utf8"))
  const { shortTitle } = z.object({ shortTitle: z.string() }).parse(tables.Event?.[0])
  const imported = await huiwu("event", "import", file)
  expect(imported.code, imported.err).toBe(0)
  // An export replaces an earlier one.
  copyFileSync(file, again)
  expect(await huiwu("event", "export", shortTitle, "-o", again)).toMatchObject({ code: 0 })
  // The sheets of an election that is still being counted are imported, but not exported.
  const counted = await ask(database.url, 'SELECT * FROM "CountSheet"')
  const sheets = { tables: tables.CountSheet?.length ? { CountSheet: counted } : {} }
  const now = { ...withoutIds(readFileSync(again, "utf8")), ...withoutIds(JSON.stringify(sheets)) }
  // Schedules are computed from the versions. schedules.test.ts compares them with the stored ones.
  const { Itinerary: _, ...kept } = tables
  const lost = Object.entries(kept).flatMap(([name, rows]) => {
    const others = now[name] ?? []
    if (others.length !== rows.length) return [`${name} had ${rows.length} rows and has ${others.length}`]
    const nearest = (row: unknown) =>
      others.map((other) => changesIn(row, other, name)).sort((a, b) => a.length - b.length)[0]
    return rows.flatMap((row) => nearest(row) ?? [])
  })
  // The import counts as a change of the draft. Marks become columns, which tests/store/session/tasks/upgrade.test.ts compares.
  return lost.filter(
    (change) => !/^(?:Event\.draftRevision|Task\.(?:told|escalatedToId)|Task(?:Helper)?\.announced\w+) /.test(change),
  )
}

const DEMO_FILES = ["assembly-event.json", "assembly-call.json", "assembly-retreat.json"]

// The first release had no event files, and the second no visits.
describe.each(releasesAfter("e991d55"))("the event files of %s", (release) => {
  const names = releasesAfter("62881751").includes(release) ? ["event.json", "visit.json"] : ["event.json"]
  const files = names.map((name) => fileOf(release, name))

  it("have rows in every table between them", () => {
    const ofDemo = releasesAfter("36f3aca5a").includes(release) ? DEMO_FILES.map((name) => fileOf(release, name)) : []
    const all = [...files, ...ofDemo].map((file) => withoutIds(readFileSync(file, "utf8")))
    expect(Object.keys(all[0] ?? {}).filter((name) => all.every((tables) => tables[name]?.length === 0))).toEqual([])
  })

  it("are imported with all their rows", async () => {
    vi.spyOn(clock, "now").mockReturnValue(RECORDED_AT)
    // An import also has to work before the first start, which one release shows for all.
    await emptyDatabase({ hasTables: release !== releasesAfter("e991d55")[0] })
    for (const file of files) expect(await lostByImport(file)).toEqual([])
  })

  if (releasesAfter("70fa522fa").includes(release))
    it("include an English conference, which is imported with all its rows", async () => {
      await emptyDatabase()
      const lost = await lostByImport(fileOf(release, "conference-event.json"))
      // The people of 0.5's lists lose their label, which stays as the session's text. conference.test.ts checks them.
      const isLabel = (change: string): boolean => release === "36f3aca5a" && change.startsWith("MeetingScope.ref was ")
      expect(lost.filter((change) => !isLabel(change))).toEqual([])
    })

  if (releasesAfter("36f3aca5a").includes(release))
    it.each(DEMO_FILES)("include %s, which is imported with all its rows", async (name) => {
      await emptyDatabase()
      const lost = await lostByImport(fileOf(release, name))
      // A file names the venue's picture, but does not contain it. conference.test.ts checks what becomes of passcodes in remarks.
      expect(lost.filter((change) => !/\.floorPlan\.picture was |\.note was ".*Passcode: /.test(change))).toEqual([])
    })
})
