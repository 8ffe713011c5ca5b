// @module-tag long
import { afterEach, expect, test, vi } from "vitest"
import { eventsWithUnreached } from "@/lib/core/notices/queries/unreached"
import { stampOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { settleWaiting } from "@/lib/workflows/inbox/store"
import { meetingListPage } from "@/lib/workflows/small-meetings/queries/list"
import { previewMeeting } from "@/lib/workflows/small-meetings/queries/preview"
import { previewInput } from "@/lib/workflows/small-meetings/schema"
import { setMeetingChecker } from "@/lib/workflows/small-meetings/store/office"
import { approveNotices } from "@/lib/workflows/small-meetings/store/series-announce"
import { correctDates } from "@/lib/workflows/small-meetings/store/series-change"
import { expanded } from "@/tests/support/calendar-readers"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/sample-event"
import { accepted, refusalOf } from "@/tests/support/small-office"
import { namesOf, shown, weeklyOffice } from "./weekly"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

test("each person gets one invitation, with the whole series in words and in their calendar", async () => {
  const office = await weeklyOffice()
  const mails = await office.sentSeries({
    agenda: "Budget",
    choices: [{ recurrenceId: "2027-03-22T09:00", choice: "skip" }],
    rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=7",
  })
  expect(namesOf(mails)).toEqual(["Ann", "Bob", "Cy"])
  expect(mails[0].text).toMatch(/every week on Mon from Mar 8 to Apr 12, 9:00.10:00.AM, Elm\.\nNo meeting on Mar 22\./)
  expect(expanded(office.invitations.Ann)).toEqual(await office.datesOf("Ann"))
  expect((await shown(office)).map((line) => line.slice(6, 11))).toEqual(Array(6).fill("09:00"))
  expect(await db().agendaItem.count()).toBe(1)
  const { lines } = await meetingListPage(office.admin, { when: "upcoming", now: office.pass() })
  expect(lines).toMatchObject([{ title: "Stand-up", dates: 6 }])
})

test("the later dates count as told when the one message has left", async () => {
  const office = await weeklyOffice()
  await office.sentSeries()
  const eventIds = (await office.meetings()).map(({ eventId }) => eventId)
  expect((await eventsWithUnreached(eventIds, office.pass())).size).toBe(6)
  await db().noticeRecipient.updateMany({
    where: { notice: { eventId: eventIds[0] } },
    data: { mailedAt: office.pass() },
  })
  expect((await eventsWithUnreached(eventIds, office.pass())).size).toBe(0)
})

test("a clash needs a choice, a second click makes no second series, and the length is limited", async () => {
  const { hold, rooms, meetings } = await weeklyOffice()
  accepted(await hold({ title: "Audit", day: "2027-03-15", rule: "" }))
  expect(await hold()).toMatchObject({ refusal: { code: "occurrences_undecided", first: "2027-03-15 09:00" } })
  expect(refusalOf(await hold({ from: "16:00", to: "17:00", rule: "FREQ=DAILY;COUNT=105" }))).toBe(
    "too_many_occurrences",
  )
  const choices = [
    {
      recurrenceId: "2027-03-15T09:00",
      choice: "move",
      day: "2027-03-15",
      from: "09:00",
      to: "10:00",
      roomId: rooms.Oak,
    },
  ]
  const [first, second] = await Promise.all([hold({ choices }), hold({ choices })])
  expect([first.ok && second.ok, (await meetings()).length]).toEqual([true, 7])
})

test("the form shows each date's clashes, and offers the next time at which the room and everybody are free", async () => {
  const { admin, hold, rooms, people, pass } = await weeklyOffice()
  accepted(await hold({ title: "Audit", day: "2027-03-08", rule: "", personIds: [people.Ann], roomId: rooms.Oak }))
  accepted(
    await hold({ title: "Review", day: "2027-03-08", from: "10:00", to: "11:30", rule: "", personIds: [people.Dee] }),
  )
  const form = { from: "09:00", to: "10:00", endDay: "", roomId: rooms.Elm, personIds: [people.Ann] }
  const preview = async (more) =>
    accepted(await previewMeeting(admin, previewInput.parse({ ...form, ...more }), pass()))
  const { dates } = await preview({ day: "2027-03-01", roomId: rooms.Oak, rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=3" })
  expect(dates).toMatchObject([
    { clash: null, busy: [] },
    { clash: { by: "Audit" }, busy: [{ name: "Ann" }] },
    { clash: null },
  ])
  const { nextFree } = await preview({ day: "2027-03-08" })
  expect(stampOf(new Date(nextFree.from * 60_000), "America/New_York")).toBe("2027-03-08 11:30")
})

test("a checker approves all dates at once, and a stranger changes none", { tags: "ci" }, async () => {
  const office = await weeklyOffice()
  const checker = await makeUser("checker", "CHECKER")
  accepted(await setMeetingChecker(office.admin, { checkerId: checker.id }))
  expect((await office.sentSeries()).filter(({ calendar }) => calendar)).toEqual([])
  const { id: versionId } = await db().planVersion.findFirstOrThrow({ orderBy: { id: "desc" } })
  accepted(await approveNotices(checker, { versionId }, office.pass()))
  expect(namesOf(await office.deliver())).toEqual(["Ann", "Bob", "Cy"])
  expect(expanded(office.invitations.Ann)).toHaveLength(6)
  const form = { ...(await office.formOf(await office.on("2027-03-08"))), scope: "all", title: "Mine" }
  expect(refusalOf(await editPlan(correctDates)(await makeUser("other", "CLERK"), form, office.pass()))).toBe(
    "no_such_meeting",
  )
})

test("a series without an end has a year of dates, and Today asks in time for more", async () => {
  const { admin, sentSeries, hold, meetings, on, edit, cancel, restore, deliver, pass, rooms } = await weeklyOffice()
  const rule = "FREQ=MONTHLY;INTERVAL=3;BYDAY=1MO"
  const asked = async () => (await waitingFor(admin, pass(), "en")).filter(({ code }) => code === "series_to_extend")
  await sentSeries({ rule })
  pass(30 * 1440)
  accepted(await edit(await on("2027-06-07"), "all", { rule, note: "Bring lunch" }))
  expect([(await meetings()).length, await asked()]).toEqual([4, []])
  pass(210 * 1440)
  accepted(await cancel(await on("2027-12-06"), "following"))
  expect(await asked()).toEqual([])
  accepted(await restore(await on("2027-12-06"), "following"))
  await deliver()
  const other = accepted(await hold({ rule: "", title: "Audit", day: "2028-03-06" }))
  expect(await asked()).toMatchObject([{ detail: expect.stringContaining("1 needs your decision") }])
  expect((await asked())[0].press).toBeUndefined()
  accepted(await edit((await meetings({ id: other.meetingId }))[0], "one", { roomId: rooms.Oak }))
  await deliver()
  const [{ code, id }] = await asked()
  accepted(await editPlan(settleWaiting)(admin, { code, id }, pass()))
  expect([(await meetings({ title: "Stand-up" })).length, await asked()]).toEqual([8, []])
  expect((await deliver()).map(({ name }) => name).sort()).toEqual(["Ann", "Bob", "Cy"])
  accepted(await edit(await on("2027-12-06"), "all", { rule: `${rule};COUNT=4` }))
  expect(await db().meetingSeries.findMany()).toMatchObject([{ isOpenEnded: false }])
})
