import { expect, it } from "vitest"
import { inOfficeHours } from "@/lib/core/office/rules/deadline"
import { workingDay } from "@/lib/core/office/rules/working-day"
import { instantOf, stampOf } from "@/lib/kernel/zoned"

const works = (day: string): boolean => workingDay(day).works

it.each([
  ["in the night: the evening before", "2027-01-13 00:30", "2027-01-12 17:30"],
  ["in office hours", "2027-01-12 10:30", "2027-01-12 10:30"],
  ["at the end of the day", "2027-01-12 17:30", "2027-01-12 17:30"],
  ["in the evening", "2027-01-12 21:00", "2027-01-12 17:30"],
  ["early on a Monday: on Friday", "2027-01-11 06:00", "2027-01-08 17:30"],
  ["on a Saturday", "2027-01-16 11:00", "2027-01-15 17:30"],
  ["in the National Day holidays", "2026-10-05 12:00", "2026-09-30 17:30"],
])("%s", (_, latest, due) => {
  for (const zone of ["Asia/Shanghai", "Asia/Urumqi"]) {
    const [day = "", time = ""] = latest.split(" ")
    const moment = instantOf(day, time, zone)
    expect(moment && stampOf(inOfficeHours(moment, zone, works), zone)).toBe(due)
  }
})
