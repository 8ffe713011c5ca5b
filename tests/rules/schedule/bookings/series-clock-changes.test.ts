import { expect, test } from "vitest"
import { seriesTimes } from "@/lib/schedule/bookings/rules/series-input"
import { previewSeriesInput } from "@/lib/schedule/bookings/schema"

test.each([
  ["Europe/London", "2027-10-30", "01:30", "03:00", ["", "repeated"]],
  ["Europe/London", "2027-10-31", "01:30B", "03:00", ["", ""]],
  ["America/New_York", "2027-11-06", "00:30", "01:30", ["", "repeated"]],
  ["Australia/Sydney", "2027-10-02", "01:00", "02:30", ["", "skipped"]],
  ["Asia/Shanghai", "2027-10-30", "01:30", "03:00", ["", ""]],
])("a daily series in %s from %s, %s to %s, marks the times to ask about", (zone, day, from, to, expected) => {
  const input = previewSeriesInput.parse({
    roomId: "room",
    title: "Night shift",
    day,
    from,
    to,
    rule: "FREQ=DAILY;COUNT=2",
  })
  const found = seriesTimes(input, { zone, bookAhead: 370 }, Date.parse("2027-01-01") / 60_000)
  expect(
    found.ok && found.value.occurrences.map(({ gap, repeated }) => (gap ? "skipped" : repeated ? "repeated" : "")),
  ).toEqual(expected)
})
