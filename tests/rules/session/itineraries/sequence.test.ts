import { expect, test } from "vitest"
import { writeCalendarFile } from "@/lib/core/branding/templates/calendar-file"
import { withCalendarState } from "@/lib/session/itineraries/rules/calendar-entries"
import { entry } from "./entries"

const lost = { meetingId: entry().meetingId, title: "旧名", startsAt: entry().startsAt, endsAt: entry().endsAt }

test("a line's sequence rises with each version, and with each answer that concerns it", () => {
  const sequenceOf = (number: number, revision?: number): number[] =>
    withCalendarState([entry()], number, revision ? [{ ...lost, revision }] : []).map(({ sequence }) => sequence)
  expect([sequenceOf(1), sequenceOf(2), sequenceOf(2, 1), sequenceOf(3, 1)]).toEqual([[0], [1], [2], [3]])
})

test("a lost line stays as cancelled, until it is back", () => {
  const revised = [{ ...lost, revision: 0 }]
  expect(withCalendarState([], 2, revised)).toMatchObject([{ ...lost, cancelled: true, removed: true, sequence: 1 }])
  expect(withCalendarState([entry()], 3, revised)).toEqual([entry({ sequence: 2 })])
})

test("of two calendar files in one minute, the later has the higher sequence", () => {
  const { startsAt: start, endsAt: end, title } = entry()
  const content = { title, calendar: [{ uid: "a@huiwu", start, end, title, place: "", text: "" }] }
  const sequenceAt = (time: string): number =>
    Number(/SEQUENCE:(\d+)/.exec(writeCalendarFile(content, undefined, new Date(time)))[1])
  expect(sequenceAt("2027-01-04T09:00:20Z")).toBeGreaterThan(sequenceAt("2027-01-04T09:00:10Z"))
})
