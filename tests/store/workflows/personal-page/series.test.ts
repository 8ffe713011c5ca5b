// @module-tag long
import { afterEach, expect, test, vi } from "vitest"
import { homeAnswer } from "@/app/_link/home/kept-page"
import { takeForm } from "@/app/p/[link]/forms/take-form"
import { standingAddresses } from "@/lib/core/directory/store/standing-addresses"
import { askLeave } from "@/lib/core/leave/store/request"
import { addAttachment } from "@/lib/day/materials/store/attachments"
import { db, transaction } from "@/lib/platform/db"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { hasUnsentChange } from "@/lib/workflows/small-meetings/queries/list"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { noticePageData } from "@/lib/workflows/small-meetings/queries/notice"
import { pdfFile } from "@/tests/store/day/materials/papers"
import { freshDatabase } from "@/tests/support/database"
import { accepted } from "@/tests/support/small-office"
import { statementsOf } from "@/tests/support/statements"
import { weeklyOffice } from "../small-meetings/weekly"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

const textOf = (html: string): string => html.replace(/<[^>]*>/g, " ").replace(/\s+/g, " ")
const post = (link: string, form: string, fields: object) =>
  takeForm(new Request("http://localhost", { method: "POST" }), { link, form }, async () => fields)

/** Six Mondays from 1 March, and Ann's home. */
async function weeklyHome(form = {}) {
  const office = await weeklyOffice()
  await office.sentSeries(form)
  async function homeOf(name: string): Promise<string> {
    const { id } = await db().participation.findFirstOrThrow({ where: { person: { name } } })
    return (await transaction((tx) => standingAddresses(tx, [id], office.pass(0)))).get(id)
  }
  const ann = await homeOf("Ann")
  const open = async (query = "", home = ann): Promise<string> =>
    (await homeAnswer(home, new Request(`http://localhost${home}${query}`))).text()
  return { ...office, homeOf, open }
}

const toDoIn = (html: string): string => textOf(/<section aria-labelledby="to-do".*?<\/section>/s.exec(html)?.[0] ?? "")
const daysIn = (html: string): string[] =>
  [...html.matchAll(/<section aria-label="2027-([\d-]+)"/g)].map(([, day]) => day)
const furtherIn = (html: string): string[] =>
  [...(html.split("Later dates")[1] ?? "").matchAll(/<a href="[^"]*event=[^"]*">(.*?)<\/a>/g)].map(([, row]) =>
    textOf(row).trim(),
  )

/** What each "I have read this" of a page sends. */
const acknowledgementsIn = (html: string) =>
  [...html.matchAll(/action="\/p\/([\w-]+)\/forms\/acknowledge"(.*?)<\/form>/gs)].map(([, link, inputs]) => ({
    link,
    fields: Object.fromEntries([...inputs.matchAll(/name="(\w+)" value="([^"]*)"/g)].map(([, ...field]) => field)),
  }))

test("only the next date asks for a reply, and the page of each later date takes apologies", async () => {
  const { open, on, cancel, pass } = await weeklyHome()
  const asked = async () => toDoIn(await open()).match(/Please answer.*?(?= I will)/g)
  expect(await asked()).toEqual(["Please answer: Stand-up · Mon Mar 1"])
  for (const day of ["2027-03-08", "2027-04-05"]) {
    const query = `?tab=schedule&event=${(await on(day)).eventId}`
    expect(await open()).toContain(query.replace("&", "&amp;"))
    expect(await open(query)).toContain("?leave=choose")
  }
  accepted(await cancel(await on("2027-03-08"), "one"))
  pass(6 * 1440)
  expect(await asked()).toEqual(["Please answer: Stand-up · Mon Mar 15"])
})

test("a change of the series is one card, and one press acknowledges all its dates", async () => {
  const { open, on, edit, rooms, pass } = await weeklyHome()
  accepted(await edit(await on("2027-03-08"), "following", { roomId: rooms.Oak }))
  const html = await open()
  expect(toDoIn(html)).toMatch(/Stand-up · One change Mar 8 – Apr 5 \(5 dates\) \w+ Elm → Oak I have read this/)
  const cards = acknowledgementsIn(html)
  expect(cards).toHaveLength(1)
  await post(cards[0].link, "acknowledge", cards[0].fields)
  expect(acknowledgementsIn(await open())).toEqual([])
  pass(21 * 1440)
  expect(acknowledgementsIn(await open())).toEqual([])
})

test("a press acknowledges neither a later version nor another person's dates", { tags: "ci" }, async () => {
  const { open, on, edit, rooms, homeOf } = await weeklyHome()
  accepted(await edit(await on("2027-03-01"), "all", { roomId: rooms.Oak }))
  const [{ link, fields }] = acknowledgementsIn(await open())
  accepted(await edit(await on("2027-03-29"), "one", { from: "14:00", to: "15:00" }))
  await post(link, "acknowledge", fields)
  expect(toDoIn(await open())).toMatch(/One change Mon Mar 29 Stand-up Time/)
  expect(toDoIn(await open("", await homeOf("Bob")))).toMatch(/2 changes Mar 1 – Apr 5 \(6 dates\)/)
  const refused = await post(link, "acknowledge", { version: 0, dates: "nonsense" })
  expect(refused.headers.get("location")).toContain("refused=bad_input")
})

test("three dates that take place are shown in full, and all later ones are listed", async () => {
  const { open, on, edit, cancel, rooms, pass } = await weeklyHome({ rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=7" })
  accepted(await cancel(await on("2027-03-08"), "one"))
  accepted(await cancel(await on("2027-04-12"), "one"))
  const before = pass(0)
  await open()
  await open()
  expect(await statementsOf(open)).toHaveLength(1)
  accepted(await edit(await on("2027-04-05"), "one", { roomId: rooms.Oak }))
  pass((before.getTime() - pass(0).getTime()) / 60_000)
  const html = await open()
  expect(daysIn(html)).toEqual(["03-01", "03-08", "03-15", "03-22"])
  expect(furtherIn(html)).toEqual([
    "Mon Mar 29 9:00 AM · Elm",
    "Mon Apr 5 9:00 AM · Oak",
    "Mon Apr 12 9:00 AM · Canceled",
  ])
})

test("the kept page follows a date that is only listed, and leaves out one whose links are revoked", {
  tags: "ci",
}, async () => {
  const { open, on, people } = await weeklyHome()
  const { eventId } = await on("2027-04-05")
  await open(`?tab=schedule&event=${eventId}`)
  await open()
  expect(furtherIn(await open())).toHaveLength(3)
  const where = { participation: { eventId, personId: people.Ann } }
  await db().personalLink.updateMany({ where, data: { revokedAt: new Date("2027-02-25") } })
  expect(furtherIn(await open())).toHaveLength(2)
})

test("a long series that is called off has one card, and only its first dates in full", async () => {
  const { open, on, edit, cancel, rooms } = await weeklyHome({ rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=12" })
  accepted(await edit(await on("2027-03-01"), "all", { roomId: rooms.Oak }))
  accepted(await cancel(await on("2027-03-08"), "following"))
  const html = await open()
  expect(daysIn(html)).toEqual(["03-01", "03-08", "03-15"])
  expect(toDoIn(html)).toMatch(/Mar 8 – May 17 \(11 dates\) Canceled/i)
  expect(await db().personalLink.count({ where: { standingLinkId: { not: null } } })).toBe(3)
})

test("the tab Me has one block for the series, and the tab of notices names each date", async () => {
  const { open, pass } = await weeklyHome()
  pass(6 * 1440)
  const named = async (tab: string) => textOf(await open(`?tab=${tab}`)).match(/Stand-up · \w+ \w+ \d+/g)
  expect(await named("own")).toEqual(["Stand-up · Mon Mar 8"])
  expect(textOf(await open("?tab=own")).match(/Stand-up/g)).toHaveLength(1)
  expect((await named("notices")).map((name) => name.slice(15))).toEqual([
    "Mar 8",
    "Mar 15",
    "Mar 22",
    "Mar 1",
    "Mar 29",
    "Apr 5",
  ])
})

test("the card of the next meeting has its agenda, and somebody who is called for one item reads only that", async () => {
  const { open, hold, send, homeOf, people } = await weeklyHome({ day: "2027-03-08" })
  const form = { rule: "", day: "2027-03-02", agenda: "Budget\nHiring" }
  const { meetingId } = accepted(await hold(form))
  const { id } = await db().participation.findFirstOrThrow({
    where: { personId: people.Bob, event: { startsOn: form.day } },
  })
  await db().participation.update({ where: { id }, data: { category: "OBSERVER" } })
  await db().meetingScope.deleteMany({ where: { meetingId, ref: "OBSERVER" } })
  await db().meetingScope.create({
    data: { meetingId, role: "ATTEND", kind: "PERSON", participationId: id, agendaItems: [2] },
  })
  await send(meetingId)
  const cardIn = (html: string): string => textOf(/<section class="link-next".*?<\/section>/s.exec(html)[0])
  expect(cardIn(await open())).toMatch(/1\. Budget 2\. Hiring/)
  expect(cardIn(await open("", await homeOf("Bob")))).toMatch(/^(?!.*Budget).*2\. Hiring/)
})

test("one yes covers all coming dates, and an apology for one date counts at once, before or after it", async () => {
  const { admin, open, on, meetings, people, pass } = await weeklyHome()
  async function apologise(day: string) {
    const { eventId, event } = await on(day)
    const { id: participationId } = event.participations.find(({ personId }) => personId === people.Ann)
    const ann = { kind: "delegate", eventId, participationId, name: "Ann" } as const
    accepted(await askLeave(ann, { scope: { part: "event" }, reason: "" }, null, pass()))
  }
  await apologise("2027-03-15")
  const [, link, inputs] = [...(await open()).matchAll(/action="\/p\/([\w-]+)\/forms\/answer"(.*?)<\/form>/gs)].at(-1)
  const fields = [...inputs.matchAll(/name="(\w+)" value="([^"]*)"/g)].map(([, ...field]) => field)
  await post(link, "answer", Object.fromEntries(fields))
  await apologise("2027-03-29")
  const texts = []
  for (const { id } of await meetings())
    texts.push((await meetingPageFor(admin, id, "en", pass(0))).lines.find(({ label }) => label === "People").text)
  const yes = "3 invited: 1 coming, 0 excused, 2 yet to reply"
  const no = "3 invited: 0 coming, 1 excused, 2 yet to reply"
  expect(texts).toEqual([yes, yes, no, yes, no, yes])
})

test("somebody who is taken off a series reads of all the dates that they have lost", async () => {
  const { open, on, edit, people } = await weeklyHome()
  accepted(await edit(await on("2027-03-01"), "all", { without: [people.Ann] }))
  const html = await open()
  expect(toDoIn(html)).toContain("Mar 1 – Apr 5 (6 dates)")
  expect(furtherIn(html)).toEqual([])
})

test("a venue's new name is no move, and only pages and calendars follow it", async () => {
  const { admin, open, on, send, edit, deliver, invitations } = await weeklyHome()
  await db().venue.updateMany({ data: { name: "Harbour House" } })
  await db().event.updateMany({ data: { draftRevision: { increment: 1 } } })
  const { id, eventId } = await on("2027-03-01")
  expect.soft(await hasUnsentChange(eventId)).toBe(false)
  expect
    .soft(await noticePageData(admin, await smallMeetingFor(admin, id)))
    .toMatchObject({ state: "sent", hasOldNames: true })
  accepted(await edit(await on("2027-03-08"), "one", { joinUrl: "https://video.invalid/a" }))
  expect.soft((await deliver())[0].text).toContain("as planned, with new joining details")
  await send(id)
  await deliver()
  expect(invitations.Ann).toContain("Harbour House")
  expect(textOf(await open())).toContain("Harbour House")
  expect(textOf(await open())).not.toMatch(/Elm →|was Elm/)
})

test("a meeting's page counts attendees, leaves files to their panel, and offers the doors on its day", {
  tags: "ci",
}, async () => {
  const { admin, hold, pass } = await weeklyOffice()
  const { meetingId, eventId } = accepted(await hold({ rule: "" }))
  accepted(await addAttachment(admin, { eventId, meetingId, agendaItem: "", file: pdfFile(["1"], "Figures.pdf") }))
  const { lines, hasDayCome } = await meetingPageFor(admin, meetingId, "en", pass())
  expect.soft(lines.find(({ area }) => area === "people").text).toBe("Attendees 3")
  expect.soft(lines.find(({ area }) => area === "materials").text).toBe("No confidential or numbered papers")
  expect([hasDayCome, (await meetingPageFor(admin, meetingId, "en", pass(5 * 1440 - 240))).hasDayCome]).toEqual([
    false,
    true,
  ])
})
