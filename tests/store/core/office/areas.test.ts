import { expect, test, vi } from "vitest"
import { claimAdministrator, issueClaim } from "@/lib/core/accounts/store/claim"
import { completeSettings, officeSettingsOf } from "@/lib/core/office/queries/settings"
import { officeSettings } from "@/lib/core/office/schema"
import { NOUNS_OF_AREA, OPTIONAL_AREAS } from "@/lib/core/office/schema/areas"
import { chooseAreas } from "@/lib/core/office/store/areas"
import { updateOfficeSettings } from "@/lib/core/office/store/settings"
import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { loadUpcomingWork } from "@/lib/workflows/by-hand/queries/upcoming"
import { allJobs } from "@/lib/workflows/jobs/store"
import { JOBS } from "@/lib/workflows/nouns/answers/jobs"
import { UPCOMING_WORK } from "@/lib/workflows/nouns/answers/upcoming-work"
import { NOUNS } from "@/lib/workflows/nouns/list"
import { setUpOffice } from "@/lib/workflows/start/store/office"
import { NOUN_FOLDERS } from "@/tests/support/architecture/place"
import { at, carOffice } from "@/tests/support/cars/desk"
import { morningOf } from "@/tests/support/cars/morning"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const without = (...off) => ({ on: OPTIONAL_AREAS.filter((area) => !off.includes(area)) })

test("an upgraded installation has everything on and is not asked; a new one is asked until it has answered", async () => {
  expect(completeSettings({ name: "县人大办" })).toMatchObject({ areasOff: [], asksForAreas: false })
  const { token } = await issueClaim()
  await claimAdministrator({ token, loginName: "zhou", displayName: "周海燕", password: "qing-chuan-2027-hw" })
  const admin = await makeUser("first", "ADMINISTRATOR")
  expect((await officeSettingsOf()).asksDigits, "a new installation checks phones").toBe(true)
  await updateOfficeSettings(admin, officeSettings.parse({ name: "县人大办" }))
  expect(await officeSettingsOf()).toMatchObject({ areasOff: [], asksForAreas: true })
  await setUpOffice(admin, { name: "县人大办" })
  expect((await officeSettingsOf()).asksForAreas).toBe(true)
  const asking = await db().officeSettings.findFirstOrThrow()
  await setUpOffice(admin, { settingUp: false })
  expect(await officeSettingsOf()).toMatchObject({ areasOff: [], asksForAreas: false })
  await db().officeSettings.updateMany({ data: { settings: asking.settings } })
  await chooseAreas(admin, without("veterans"))
  await updateOfficeSettings(admin, officeSettings.parse({ name: "县人大常委会办公室" }))
  expect(await officeSettingsOf()).toMatchObject({ areasOff: ["veterans"], asksForAreas: false })
  expect(await db().auditEntry.count({ where: { after: { equals: { areasOff: ["veterans"] } } } })).toBe(1)
})

test("only an administrator chooses, and nothing is left on without what it needs", async () => {
  const admin = await makeUser("second", "ADMINISTRATOR")
  expect(await chooseAreas(await makeUser("zuzhi", "ORGANISER"), without())).toMatchObject({
    refusal: { code: "not_allowed" },
  })
  for (const needed of ["cars", "follow-up"])
    expect(await chooseAreas(admin, without(needed))).toMatchObject({ refusal: { code: "area_needed" } })
})

test("the repeated work of an area rests while it is off, and that of the others goes on", async () => {
  const admin = await makeUser("third", "ADMINISTRATOR")
  const [veterans, duty] = [JOBS.veterans[0], JOBS.duty[0]]
  const spies = [veterans, duty].map((job) => vi.spyOn(job, "run").mockResolvedValue(undefined))
  const round = async () => {
    for (const job of allJobs().filter(({ name }) => [veterans.name, duty.name].includes(name)))
      await job.run(new Date())
    return spies.map((spy) => spy.mock.calls.length)
  }
  try {
    await chooseAreas(admin, without("veterans"))
    expect(await round()).toEqual([0, 1])
    await chooseAreas(admin, without())
    expect(await round()).toEqual([1, 2])
  } finally {
    for (const spy of spies) spy.mockRestore()
  }
})

test("every noun of an optional folder falls silent with it, except those that stay for a reason", () => {
  const named = Object.values(NOUNS_OF_AREA).flat()
  expect(named.filter((noun) => !NOUNS.some(({ name }) => name === noun))).toEqual([])
  const inOptional = NOUN_FOLDERS.map((folder) => folder.split("/")).filter(([, area]) => area in NOUNS_OF_AREA)
  // Other programs rely on tokens, and a poll is a vote of a meeting.
  expect(inOptional.map((parts) => parts.at(-1)).filter((noun) => !named.includes(noun))).toEqual(["tokens", "polls"])
})

test("every area can say what it has to come", () => {
  expect(OPTIONAL_AREAS.filter((area) => !NOUNS_OF_AREA[area].some((noun) => noun in UPCOMING_WORK))).toEqual([])
})

test("booked trips and their calls are named before cars are switched off, and the calls rest until they are on again", async () => {
  const admin = await makeUser("fourth", "ADMINISTRATOR")
  await chooseAreas(admin, without())
  const day = "2027-03-09"
  const now = at(day, "06:30")
  const office = await carOffice()
  await morningOf(office, day).ask(0, "1号车")
  await morningOf(office, day).ask(1, null)
  expect(await loadUpcomingWork(admin, now)).toMatchObject([
    { area: "cars", kind: "trips", count: 1, first: [{ title: "崔毅", day }] },
    { area: "cars", kind: "carRequests", count: 1, first: [{ title: "徐兰毅", day }] },
    { area: "cars", kind: "untold", first: expect.arrayContaining([{ title: "贺志刚", day: null }]) },
  ])
  expect(await loadUpcomingWork(office.dispatcher, now)).toEqual([])
  expect(await loadUpcomingWork(admin, at("2027-04-09", "06:30"))).toEqual([])
  await chooseAreas(admin, without("cars", "veterans"))
  expect((await untoldFor(admin, now)).people).toBe(0)
  await chooseAreas(admin, without())
  expect((await untoldFor(admin, now)).people).toBeGreaterThan(0)
})
