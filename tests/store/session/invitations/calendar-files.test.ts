// @module-tag long
import { readdirSync } from "node:fs"
import ICAL from "ical.js"
import { afterAll, beforeAll, expect, test, vi } from "vitest"
import { loadBackup } from "@/lib/cli/backup-load"
import { writeCalendarFile } from "@/lib/core/branding/templates/calendar-file"
import { clock } from "@/lib/platform/clock"
import { closeDb } from "@/lib/platform/db"
import { writeInvitation } from "@/lib/platform/ics"
import { defineZone } from "@/lib/platform/ics-zone"
import { seriesEntry } from "@/lib/session/series/rules/calendar"
import { expanded, hasLibical, readWithLibical } from "@/tests/support/calendar-readers"
import { makeDatabase } from "@/tests/support/clone"
import { forgetDatabase } from "@/tests/support/forget-database"
import { FETCHED } from "@/tests/support/releases/address-surface"
import { accessOf, backupOf, filledIn, RECORDED_AT } from "@/tests/support/releases/recorded"
import { actAs, get } from "@/tests/support/releases/visitor"
import { ask } from "@/tests/support/whole-state"

/** Its office has something in every feed. */
const RELEASE = "36f3aca5a"
const { secret, loginName, ids } = accessOf(RELEASE)
const ADDRESSES = FETCHED.filter((address) => /\bics$/.test(address))

/** Long enough to be folded, and with each character that must be escaped. */
const words = { title: "预算, 决算; 一\\二 ".repeat(8).trim(), place: "Room 1, 2nd floor", text: "One\nTwo" }
const zone = "Europe/London"
const dates = ["03-22T09:00", "03-29T08:00", "04-06T13:00", "04-19T08:00"].map((time, at) => {
  const start = Date.parse(`2027-${time}Z`)
  const startsLocal = `2027-${["03-22", "03-29", "04-05", "04-19"][at]}T09:00`
  return { startsLocal, minutes: 60, entry: { ...words, start, end: start + 3_600_000 } }
})
const single = {
  ...{ uid: "a@huiwu", sequence: 2, stamp: 0, zone, alarmMinutes: 60, cancelled: false, ...dates[1].entry },
  organizer: { name: "Board; Office", email: "cy@example.org", sentBy: "huiwu@example.org" },
  attendee: { name: 'Lee, "Ann"', email: "ann@example.org" },
}
const attached = dates.map(({ entry }, at) => ({
  ...{ ...entry, uid: `${at}@huiwu`, cancelled: at === 0 },
  ...{ start: new Date(entry.start).toISOString(), end: new Date(entry.end).toISOString() },
}))
const files = new Map([
  ["an invitation", writeInvitation(single).content],
  ["a cancellation", writeInvitation({ ...single, cancelled: true }).content],
  ["a series", writeInvitation({ ...single, ...seriesEntry(dates, "FREQ=WEEKLY;BYDAY=MO", defineZone(zone)) }).content],
  [
    "an attachment",
    writeCalendarFile({ title: words.title, calendar: attached }, "https://office.invalid/p", RECORDED_AT),
  ],
])

const database = await makeDatabase()
beforeAll(async () => {
  await closeDb()
  vi.stubEnv("DATABASE_URL", database.url)
  vi.stubEnv("NEXTAUTH_SECRET", secret)
  vi.spyOn(clock, "now").mockReturnValue(RECORDED_AT)
  await ask(database.url, "DROP SCHEMA public CASCADE; CREATE SCHEMA public")
  forgetDatabase()
  await loadBackup(database.url, backupOf(RELEASE))
  await actAs(loginName)
  for (const address of ADDRESSES) {
    const answer = await get(filledIn(address, ids))
    expect(answer.status, address).toBe(200)
    files.set(address, await answer.text())
  }
})
afterAll(async () => {
  await closeDb()
  await database.drop()
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

test("every route that is named like a calendar file is fetched", () => {
  const routeOf = (path: string): string => path.replace(/\[\w+\]/g, "*")
  const routes = readdirSync("app", { recursive: true }).filter((path) => path.endsWith(".ics"))
  expect(ADDRESSES.map(routeOf)).toEqual(expect.arrayContaining(routes.map((path) => routeOf(`/${path}`))))
})

test("ical.js reads every kind of calendar file, and each has entries", () => {
  for (const [kind, text] of files) {
    expect(ICAL.Component.fromString(text).getAllSubcomponents("vevent"), kind).not.toHaveLength(0)
    expect(
      text.split("\r\n").filter((line) => Buffer.byteLength(line) > 75 || line.includes("\n")),
      kind,
    ).toEqual([])
  }
  const iso = (instant: number): string => new Date(instant).toISOString()
  const lines = dates.map(({ entry }) => `${iso(entry.start)}/${iso(entry.end)} ${words.title} @ ${words.place}`)
  expect([...files.values()].slice(0, 4).map(expanded)).toEqual([[lines[1]], [], lines, lines.slice(1)])
})

test.runIf(hasLibical())("libical finds no error in them, and the same dates [needs libical]", () => {
  const broken = files.get("an invitation").replace(/^ORGANIZER/m, "ORGANISER")
  const [control, ...read] = readWithLibical([broken, ...files.values()])
  expect(control.errors).not.toEqual([])
  expect(Object.fromEntries([...files.keys()].map((kind, at) => [kind, read[at]]))).toEqual(
    Object.fromEntries([...files].map(([kind, text]) => [kind, { errors: [], dates: expanded(text) }])),
  )
})
