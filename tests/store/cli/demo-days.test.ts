import { afterAll, expect, test } from "vitest"
import { loadLivingDemo } from "@/lib/cli/demo/living"
import { demoUsers } from "@/lib/cli/demo-data"
import { clock, followClock } from "@/lib/platform/clock"
import { todayFor } from "@/lib/workflows/today/queries/today"
import { freshDatabase } from "@/tests/support/database"
import { forgetDatabase } from "@/tests/support/forget-database"
import { get } from "@/tests/support/releases/visitor"

freshDatabase({ forEachTest: true })
afterAll(() => followClock(Date.now()))

test.each([
  ["on 1 January", "2027-01-01T00:10:00+08:00"],
  ["in the Spring Festival", "2027-02-06T10:00:00+08:00"],
  ["on a Sunday night", "2027-05-30T23:40:00+08:00"],
  ["on 29 February", "2028-02-29T15:00:00+08:00"],
])("the demo loads %s, with a meeting in session and a deputy's schedule", async (_, instant) => {
  forgetDatabase()
  followClock(Date.parse(instant))
  const { delegateLink } = await loadLivingDemo()
  const { meetings } = await todayFor((await demoUsers()).get("ORGANISER"), clock.now())
  expect(meetings.map(({ shown }) => shown.phase)).toContain("inSession")
  expect((await get(delegateLink)).status).toBe(200)
  expect(await (await get(`${delegateLink}/calendar.ics`)).text()).toContain("第一次全体会议")
})
