import { expect, test } from "vitest"
import { officeSettings } from "@/lib/core/office/schema"
import { MOST_SERIES_DATES } from "@/lib/session/series/schema"
import { planNewSeries } from "@/lib/workflows/small-meetings/rules/series-plan"

const { bookAhead } = officeSettings.parse({})
const calendar = { zone: "Europe/London", bookAhead, now: Date.parse("2027-01-04T09:00Z") / 60_000 }
const plan = (rule: string, day = "2027-01-11") =>
  planNewSeries({ day, from: "09:00", to: "10:00", endDay: "", roomId: "", rule }, calendar)

test.each(["2027-01-11", "2028-01-03"])(
  "a weekly series from %s may have the most dates, with default settings",
  (day) => {
    expect(plan(`FREQ=WEEKLY;BYDAY=MO;COUNT=${MOST_SERIES_DATES}`, day).value?.dates).toHaveLength(MOST_SERIES_DATES)
  },
)

test.each([
  "FREQ=WEEKLY;BYDAY=MO;COUNT=105",
  "FREQ=WEEKLY;BYDAY=MO;COUNT=500",
  "FREQ=WEEKLY;BYDAY=MO;UNTIL=20400101",
  "FREQ=DAILY;UNTIL=20290101",
  "FREQ=MONTHLY;BYMONTHDAY=11;COUNT=105",
])("%s is refused with the limit of a series", (rule) => {
  expect(plan(rule).refusal).toMatchObject({ code: "too_many_occurrences", most: MOST_SERIES_DATES })
})
