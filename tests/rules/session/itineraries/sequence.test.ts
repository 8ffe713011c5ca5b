import { expect, test } from "vitest"
import { writeCalendarFile } from "@/lib/core/branding/templates/calendar-file"
import { follow } from "@/lib/session/itineraries/rules/sequence"
import { entry } from "./entries"

const sequenceAfter = (change: object): number =>
  follow({ entries: [entry({ sequence: 3 })], listed: true }, [entry(change)]).entries[0].sequence

test.each([
  { chairText: "王伟" },
  { floor: "二楼" },
  { address: "中山路2号" },
  { away: "leave", joinPasscode: "777777" },
])("a line that nobody is notified of gets a higher sequence for %o", (change) => expect(sequenceAfter(change)).toBe(4))

test("an unchanged line keeps its sequence", () => expect(sequenceAfter({})).toBe(3))

test("of two calendar files in one minute, the later has the higher sequence", () => {
  const { startsAt: start, endsAt: end, title } = entry()
  const content = { title, calendar: [{ uid: "a@huiwu", start, end, title, place: "", text: "" }] }
  const sequenceAt = (time: string): number =>
    Number(/SEQUENCE:(\d+)/.exec(writeCalendarFile(content, undefined, new Date(time)))[1])
  expect(sequenceAt("2027-01-04T09:00:20Z")).toBeGreaterThan(sequenceAt("2027-01-04T09:00:10Z"))
})
