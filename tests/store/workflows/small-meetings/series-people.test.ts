// @module-tag long
import { afterEach, expect, test, vi } from "vitest"
import { db } from "@/lib/platform/db"
import { reviewCorrection } from "@/lib/workflows/editing/store/review-correction"
import { currentEventIds } from "@/lib/workflows/personal-page/queries"
import { previewMeeting } from "@/lib/workflows/small-meetings/queries/preview"
import { AS_NEW, previewInput, reviewCorrectionInput } from "@/lib/workflows/small-meetings/schema"
import { expanded } from "@/tests/support/calendar-readers"
import { freshDatabase } from "@/tests/support/database"
import { accepted } from "@/tests/support/small-office"
import { namesOf, weeklyOffice } from "./weekly"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

test("people who join or leave from one date on are told once, and the others are not", async () => {
  const office = await weeklyOffice()
  const { on, edit, deliver, people } = office
  await office.sentSeries()
  const names = "Eve Lund, eve@example.org"
  const typed = previewInput.parse({ names, day: "", from: "", to: "", endDay: "" })
  const [{ key }] = accepted(await previewMeeting(office.admin, typed, office.pass())).questions
  accepted(await edit(await on("2027-03-15"), "following", { without: [people.Cy], names, answers: { [key]: "new" } }))
  const mails = await deliver()
  expect(namesOf(mails)).toEqual(["Cy", "Eve Lund"])
  expect(mails.find(({ name }) => name === "Cy").text).toContain("You are not expected at later dates.")
  expect(expanded(office.invitations.Cy)).toHaveLength(2)
  expect(expanded(office.invitations["Eve Lund"])).toHaveLength(4)
  expect(await db().person.count({ where: { name: "Eve Lund" } })).toBe(1)
})

test("a person's page opens with the next three dates, and any later one that they were told about", async () => {
  const { sentSeries, meetings, cancel, people, pass } = await weeklyOffice()
  await sentSeries()
  const all = await meetings()
  accepted(await cancel(all[5], "one"))
  expect((await currentEventIds(people.Ann, pass())).sort()).toEqual([0, 1, 2, 5].map((at) => all[at].eventId).sort())
})

test("the review names the open tasks of somebody who is removed, and they can be handed on", async () => {
  const office = await weeklyOffice()
  const { people, on } = office
  await office.sentSeries()
  const { eventId, event } = await on("2027-03-15")
  const ownerId = event.participations.find(({ personId }) => personId === people.Bob).id
  const { id } = await db().task.create({ data: { eventId, ownerId, kind: "OTHER", title: "Order sandwiches" } })
  const removal = { without: [people.Bob], scope: "following" }
  const input = reviewCorrectionInput.parse({ ...(await office.formOf(await on("2027-03-08"))), ...removal })
  const { leftTasks, heirs } = accepted(await reviewCorrection(office.admin, input, office.pass(), "en"))
  expect(leftTasks).toEqual([expect.stringMatching(/^Bob: Order sandwiches \(.*Mar 15\)$/)])
  expect(heirs.map(({ name }) => name)).toEqual([office.admin.name, "Ann", "Cy"])
  accepted(await reviewCorrection(office.admin, { ...input, tasksTo: heirs[0].id }, office.pass(), "en"))
  accepted(await office.edit(await on("2027-03-08"), "following", { ...removal, tasksTo: heirs[2].id }))
  const task = await db().task.findUnique({ where: { id }, include: { owner: true } })
  expect(task.owner).toMatchObject({ personId: people.Cy, category: "DEPUTY" })
  expect(await db().participation.count({ where: { id: ownerId, category: "STAFF" } })).toBe(0)
})

test("bare addresses are invited, as the people who have them or under a name made of them", async () => {
  const { admin, hold, on, pass } = await weeklyOffice()
  const names = "len.hart@trustee.example (item 2 only)\nJo Park <jo@example.org>; dee@example.org, <4711@example.org>"
  const when = { day: "2027-03-01", from: "09:00", to: "10:00", endDay: "", agenda: "Minutes\nBudget" }
  const { questions, unread } = accepted(await previewMeeting(admin, previewInput.parse({ ...when, names }), pass()))
  expect([unread, questions.map(({ name, reason }) => `${name} ${reason}`).sort()]).toEqual([
    [],
    ["4711 unknown", "Jo Park unknown", "Len Hart unknown"],
  ])
  const answers = Object.fromEntries(questions.map(({ key }) => [key, AS_NEW]))
  accepted(await hold({ ...when, rule: "", personIds: [], names, answers }))
  const { eventId } = await on("2027-03-01")
  const invited = await db().person.findMany({ where: { participations: { some: { eventId } } } })
  expect(invited.map(({ name, email }) => `${name} ${email}`).sort()).toEqual([
    "4711 4711@example.org",
    "Dee Dee@example.org",
    "Jo Park jo@example.org",
    "Len Hart len.hart@trustee.example",
  ])
  expect(await db().meetingScope.count({ where: { agendaItems: { equals: [2] } } })).toBe(1)
})
