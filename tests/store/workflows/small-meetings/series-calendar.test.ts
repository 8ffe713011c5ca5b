// @module-tag long
import { execFileSync } from "node:child_process"
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterEach, expect, onTestFinished, test, vi } from "vitest"
import { dayAfter } from "@/lib/kernel/when/days"
import { expanded } from "@/tests/support/calendar-readers"
import { freshDatabase } from "@/tests/support/database"
import { isInstalled } from "@/tests/support/installed"
import { randomOf } from "@/tests/support/random"
import { accepted } from "@/tests/support/small-office"
import { namesOf, weeklyOffice } from "./weekly"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

const DAYS = ["SU", "MO", "TU", "WE", "TH", "FR", "SA"]

test.each([1, 2, 3])(
  "after each random edit, calendars have exactly our dates, from at most one mail each (seed %i)",
  async (seed) => {
    const office = await weeklyOffice()
    const { edit, cancel, restore, people, rooms } = office
    const random = randomOf(seed)
    const any = (items) => items[random(items.length)]
    await office.sentSeries()
    let made = 0
    for (let step = 0; step < 10; step++) {
      const now = office.pass(random(3) * 1440)
      const meeting = any(await office.meetings({ startsAt: { gt: now } }))
      if (!meeting) break
      const scope = any(["one", "following", "all"])
      const day = dayAfter(meeting.event.startsOn, any([-1, 1, 2]))
      const hour = 10 + random(8)
      const rule = (first, more = "") =>
        `FREQ=WEEKLY;${more}BYDAY=${DAYS[new Date(first).getUTCDay()]};COUNT=${2 + random(8)}`
      const change = any([
        { title: `Round ${"ABCDEFGHIJ"[step]}` },
        { from: `${hour}:00`, to: `${hour}:45` },
        { roomId: any(Object.values(rooms)) },
        { day, rule: rule(day) },
        { rule: rule(meeting.event.startsOn, any(["", "INTERVAL=2;"])) },
        { personIds: [people.Dee] },
        { without: [people.Cy] },
        null,
      ])
      const outcome = await (meeting.cancelledAt
        ? restore(meeting, scope)
        : change
          ? edit(meeting, scope, change)
          : cancel(meeting, scope))
      if (outcome.ok) made += 1
      else expect(["occurrences_undecided", "room_taken", "in_the_past"]).toContain(outcome.refusal.code)
      const names = namesOf(await office.deliver())
      const about = JSON.stringify({ step, scope, change, on: meeting.event.startsOn })
      expect(names, about).toEqual([...new Set(names)])
      for (const name of Object.keys(people)) {
        const ours = await office.datesOf(name)
        expect(office.invitations[name] ? expanded(office.invitations[name]) : [], `${name} ${about}`).toEqual(ours)
        expect(expanded(await office.feedOf(name)), `feed of ${name} ${about}`).toEqual(ours)
      }
    }
    expect(made).toBeGreaterThan(4)
  },
  120_000,
)

test.runIf(isInstalled("khal"))(
  "a real calendar follows the series across the change of the clocks [needs khal]",
  async () => {
    const home = mkdtempSync(path.join(tmpdir(), "huiwu-khal-"))
    onTestFinished(() => rmSync(home, { recursive: true }))
    mkdirSync(`${home}/own`)
    const formats =
      "local_timezone=UTC\ndefault_timezone=UTC\ntimeformat=%H:%M\ndateformat=%m-%d\nlongdateformat=%Y-%m-%d"
    writeFileSync(
      `${home}/config`,
      `[calendars]\n[[own]]\npath=${home}/own\n[sqlite]\npath=${home}/db\n[locale]\n${formats}\n`,
    )
    const khal = (words, input = "") =>
      execFileSync("khal", ["-c", `${home}/config`, ...words], { input, encoding: "utf8" })
    const office = await weeklyOffice()
    await office.sentSeries({ rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=4" })
    khal(["import", "--batch"], office.invitations.Ann)
    accepted(await office.cancel(await office.on("2027-03-08"), "one"))
    accepted(await office.edit(await office.on("2027-03-22"), "one", { day: "2027-03-23" }))
    await office.deliver()
    khal(["import", "--batch"], office.invitations.Ann)
    const listed = khal(["list", "-df", "", "-f", "{start-date} {start-time}", "2027-02-01", "2027-05-01"])
    expect(listed.trim().split(/\n+/)).toEqual(["03-01 14:00", "03-15 13:00", "03-23 13:00"])
  },
)
