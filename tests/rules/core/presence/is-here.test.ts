import { expect, it } from "vitest"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { listedAt, presenceIndex } from "@/lib/core/presence/rules/at-meeting"
import { exclusionOf, limitedToTime, outsideListing } from "@/lib/core/presence/rules/dated"
import { isHere, occasionsOfEvent } from "@/lib/core/presence/rules/is-here"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { toMinutes } from "@/lib/kernel/interval"
import { plannedDays } from "@/lib/logistics/costs/rules/days"

const at = (time) => time && new Date(`2027-01-${time.replace(" ", "T")}:00+08:00`)
const event = { startsOn: "2027-01-12", endsOn: "2027-01-14", zone: "Asia/Shanghai" }
const meetings = ["12", "13", "14"].map((id) => ({
  id,
  from: toMinutes(at(`${id} 09:00`)),
  cancelled: false,
  scopes: [],
}))
const ends = meetings.map(({ id }) => ({ meetingId: id, overAt: at(`${id} 11:00`) }))
const participants = [{ ...BLANK_PERSON, id: "ann", personId: "ann", name: "Ann", category: "DEPUTY", groupId: null }]
const approved = { ...exclusionOf("ann", undefined), answer: "LEAVE", decision: "APPROVED" }
const leave = (since, until = null) => [limitedToTime(approved, at(since), at(until), ends)]
const place = (from, until = null) => outsideListing({ id: "ann", listedFrom: at(from), listedUntil: at(until) }, ends)

it.each([
  ["leave without dates", leave(null), "", "", "12 13 14"],
  ["ill on the second morning", leave("13 08:00"), "12", "12", "12 13 14"],
  ["ill once the meeting has begun", leave("13 09:05"), "12", "12", "12 13 14"],
  ["ill after the meeting", leave("13 11:30"), "12 13", "12", "12 13 14"],
  ["ill and back", leave("13 08:00", "14 08:00"), "12 14", "12 14", "12 13 14"],
  ["joins on the second day", place("13 08:00"), "13 14", "13 14", "13 14"],
  ["leaves the list", place(null, "13 18:00"), "12 13", "12 13", "12 13"],
])("%s: paid days, lunches and lists", (_, entries, paid, lunches, lists) => {
  const presence = presenceIndex(entries)
  const days = plannedDays({ event, participants, meetings, presence })
  const daysWith = (holds) =>
    meetings
      .filter(holds)
      .map(({ id }) => id)
      .join(" ")
  expect(daysWith(({ id }) => days.get(`2027-01-${id}`).has("ann"))).toBe(paid)
  expect(daysWith(({ id }) => isHere(presence, "ann", at(`${id} 12:00`)))).toBe(lunches)
  expect(daysWith((meeting) => listedAt(["ann"], presence, heldOf(meeting)).length > 0)).toBe(lists)
  expect(isHere(presence, "ann", occasionsOfEvent(event, meetings))).toBe(paid !== "")
  expect(isHere(presence, "ann", occasionsOfEvent(event, meetings, at("14 08:30")))).toBe(paid.includes("14"))
})
