// @module-tag long
import { expect, test } from "vitest"
import { tellAboutCars } from "@/lib/cars/cars/store/tell"
import { makeOfficeRoster } from "@/lib/cli/demo/office-roster"
import { eventsOfLink, standingLinkByToken, standingToken } from "@/lib/core/directory/queries/standing-links"
import { followStandingLink, issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { eventFor } from "@/lib/core/events/queries/access"
import { currentEvents } from "@/lib/core/events/queries/current"
import { eventTitles } from "@/lib/core/events/queries/list"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { deleteEvent, setArchived } from "@/lib/core/events/store/remove"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { keptElsewhere } from "@/lib/core/people/queries/kept-elsewhere"
import { dutyFactsOf, dutyFor } from "@/lib/day/duty/queries"
import { officeDutyUntil } from "@/lib/day/duty/queries/today"
import { waiting } from "@/lib/day/duty/queries/waiting"
import { handOverSeen } from "@/lib/day/duty/rules/on-duty"
import { monthAround } from "@/lib/day/duty/rules/places"
import { askSwap, takeOverShift } from "@/lib/day/duty/store/keep"
import { addOfficePeople } from "@/lib/day/duty/store/office"
import { printDuty } from "@/lib/day/duty/store/paper"
import { setDutyMembers } from "@/lib/day/duty/store/plan"
import { incidentsPageData } from "@/lib/day/incidents/queries"
import { reportIncidentInput } from "@/lib/day/incidents/schema"
import { reportIncident } from "@/lib/day/incidents/store/log"
import { addUsualPlans } from "@/lib/day/incidents/store/plans"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { db, transaction } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { ownTextOf } from "@/lib/workflows/by-hand/store/own-text"
import { personFeed } from "@/lib/workflows/personal-page/queries/person-feed"
import { dueToErase } from "@/lib/workflows/privacy/queries/due"
import { snapshotOf } from "@/lib/workflows/readiness/queries/snapshot"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { at } from "@/tests/store/workflows/publishing/session"
import { cachedFixture } from "@/tests/support/cached-fixture"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { waitingLines } from "@/tests/support/untold"
import { makeUser } from "@/tests/support/users"
import { EVE, staffedSession } from "../run-sheet/session"

freshDatabase({ forEachTest: true })

const when = { now: EVE, locale: "zh-CN" } as const

/** The session's ten staff keep the office's duty in February 2028: three lead, and the others are of a body. */
const officeOnDuty = cachedFixture(async () => {
  const session = await staffedSession()
  const { organiser, staff } = session
  const places = await db().participation.findMany({ where: { id: { in: staff } }, orderBy: { id: "asc" } })
  const persons = places.map(({ personId }) => personId)
  await db().person.updateMany({ where: { id: { in: persons } }, data: { phone: "13712345678" } })
  const { id: bodyId } = await db().body.create({
    data: {
      name: "机关干部",
      kind: "staff",
      keepers: { create: { userId: organiser.id } },
      members: { create: persons.map((personId) => ({ personId, category: "STAFF", fromDay: "" })) },
    },
  })
  accepted(await addOfficePeople(organiser, { personIds: persons.slice(0, 3), bodyId: "", role: "leader" }, EVE))
  const { ids } = accepted(await addOfficePeople(organiser, { personIds: [], bodyId, role: "staff" }, EVE))
  const wish = { ...monthAround("2028-02"), leader: "08:00", staff: "08:00" }
  expect(accepted(await makeOfficeRoster(organiser, wish, EVE)).shifts).toBe(58)
  return { ...session, persons, ids, wish, bodyId }
})

test("organisers keep the office's roster and clerks read it, without meeting an event or a new phone number", {
  tags: "ci",
}, async () => {
  const { organiser, outsider, clerk, event, staff, persons, wish, bodyId } = await officeOnDuty()
  const [admin, door] = [await makeUser("admin", "ADMINISTRATOR"), await makeUser("door", "DOOR")]
  const desks = await Promise.all([outsider, clerk, door].map((actor) => dutyFor(actor, OFFICE_ID, EVE)))
  expect(desks.map((desk) => desk?.mayPlan)).toEqual([true, false, undefined])
  expect(codeOf(await makeOfficeRoster(clerk, wish, EVE))).toBe("not_allowed")
  const picked = { personIds: persons, bodyId: "", role: "" } as const
  expect(codeOf(await addOfficePeople(outsider, picked, EVE))).toBe("no_such_person")
  expect(codeOf(await addOfficePeople(outsider, { ...picked, bodyId }, EVE))).toBe("no_such_body")
  const sheet = async (actor: UserActor) =>
    textInFile(
      Buffer.from(
        accepted(await printDuty(actor, { eventId: OFFICE_ID, month: "2028-02", format: "xlsx" }, when)).bytes,
      ),
    )
  const holiday = async (day: string) =>
    printDuty(organiser, { eventId: OFFICE_ID, month: "", holiday: day, format: "pdf" }, when)
  expect(codeOf(await holiday("2028-02-09"))).toBe("nothing_to_print")
  const month = await printDuty(organiser, { eventId: OFFICE_ID, month: "2028-02", format: "pdf" }, when)
  expect(await textInFile(Buffer.from(accepted(month).bytes))).toMatch(/待补充.*放假安排尚未录入.*接班签字/s)
  const off = ["2028-01-31", "2028-02-01", "2028-02-02"]
  const settings = { name: "云溪县人大常委会办公室", ownDays: { 2028: [{ name: "春节", off, worked: [] }] } }
  await db().officeSettings.upsert({
    where: { id: "office" },
    create: { id: "office", settings },
    update: { settings },
  })
  const printed = (await textInFile(Buffer.from(accepted(await holiday("2028-02-01")).bytes))).replace(/\s/g, "")
  expect(printed).toMatch(
    /2028年春节值班表.*2028年1月29日至2月2日.*1月31日尚未安排值班.*2月2日（星期三）初八.*云溪县人大常委会办公室/,
  )
  expect(printed).not.toContain("2月3日（星期四")
  expect(await sheet(organiser)).toContain("13712345678")
  const ownDays = { 2028: [{ name: "春节", off: ["2028-02-09", "2028-02-10"], worked: [] }] }
  await db().officeSettings.update({ where: { id: "office" }, data: { settings: { ...settings, ownDays } } })
  const fromEve = (await textInFile(Buffer.from(accepted(await holiday("2028-02-09")).bytes))).replace(/\s/g, "")
  expect(fromEve).toMatch(/2028年2月8日至10日.*接班签字2月8日/)
  expect(await sheet(outsider)).toContain("陈甲")
  expect(await sheet(outsider)).not.toContain("13712345678")

  expect(await eventFor(organiser, OFFICE_ID)).toBeNull()
  expect([...(await eventTitles(admin)), ...(await currentEvents(admin, EVE))].map(({ id }) => id)).not.toContain(
    OFFICE_ID,
  )
  expect([await deleteEvent(admin, OFFICE_ID), await setArchived(admin, OFFICE_ID, true)].map(codeOf)).toEqual([
    "no_such_event",
    "no_such_event",
  ])
  expect((await keptElsewhere(db(), organiser, event.id, persons)).size).toBe(0)

  const noon = at("2028-02-29", "12:00")
  const today = (actor: UserActor) => officeDutyUntil(actor, noon, toMinutes(noon) + 720)
  expect((await today(clerk)).map(({ role, names }) => [role, names.length])).toEqual([
    ["leader", 1],
    ["staff", 1],
  ])
  expect(await today(door)).toEqual([])
  accepted(
    await setDutyMembers(organiser, { eventId: event.id, leader: staff.slice(0, 3), staff: staff.slice(3) }, EVE),
  )
  expect((await dutyFactsOf(event)).elsewhere).toHaveLength(58)
})

test("a member's standing link and calendar lead to their shifts, and retention waits until they have left", {
  tags: "ci",
}, async () => {
  const { organiser, persons, ids } = await officeOnDuty()
  const [personId = ""] = persons
  accepted(await issueStandingLink(organiser, { personId }, EVE))
  const link = await standingLinkByToken(standingToken((await db().standingLink.findFirstOrThrow()).id))
  if (!link) throw new Error("no link")
  expect(await eventsOfLink(link)).toEqual([])
  expect(await followStandingLink(link, OFFICE_ID)).toMatch(/^\/p\//)
  const shifts = await db().dutyShift.count({ where: { holderId: ids[personId] } })
  expect((await personFeed(personId, link.reach))?.bookings.map(({ title }) => title)).toEqual(
    Array(shifts).fill("带班领导"),
  )

  await db().bodyMember.deleteMany()
  const settings = { eraseMonths: 12, eraseSince: "2026-01-01" }
  await db().officeSettings.upsert({ where: { id: "office" }, create: { settings }, update: { settings } })
  const isDue = async (day: string) => (await dueToErase(at(day, "12:00"))).due.includes(personId)
  expect(await isDue("2030-01-01")).toBe(false)
  accepted(await setDutyMembers(organiser, { eventId: OFFICE_ID, leader: [], staff: [] }, EVE))
  expect([await isDue("2028-12-01"), await isDue("2030-01-01")]).toEqual([false, true])

  await db().dutyShift.deleteMany()
  expect(await followStandingLink(link, OFFICE_ID)).toBeNull()
  const byLink = { kind: "delegate", eventId: OFFICE_ID, participationId: ids[personId] ?? "", name: "陈甲" } as const
  expect(await dutyFor(byLink, OFFICE_ID, EVE)).toBeNull()
})

test("an event starts a plan of the office, whose owners are told wherever they are listed", {
  tags: "ci",
}, async () => {
  const { organiser, clerk, event, eventId, staff, persons, ids } = await officeOnDuty()
  const [ownerId = "", backupId = ""] = persons.map((personId) => ids[personId])
  const people = { ownerId, backupId, phone: "5550100" }
  expect(codeOf(await addUsualPlans(clerk, { eventId: OFFICE_ID, ...people }, when))).toBe("not_allowed")
  accepted(await addUsualPlans(organiser, { eventId: OFFICE_ID, ...people }, when))
  expect((await snapshotOf(event)).contingencies).toMatchObject({ plans: [], officePlans: 8 })
  const door = await makeUser("door", "DOOR", { eventId })
  const [desk, atDoor] = await Promise.all([clerk, door].map((actor) => incidentsPageData(actor, eventId, EVE)))
  expect([desk?.nameOf(ownerId), atDoor?.nameOf(ownerId)]).toEqual(["陈甲", "机关值班"])

  await db().participation.delete({ where: { id: staff[1] } })
  await db().outboxMessage.deleteMany()
  const planId = desk?.officePlans[0]?.id
  accepted(await reportIncident(door, reportIncidentInput.parse({ eventId, planId, place: "东门" }), when))
  const started = await db().task.findMany({ where: { eventId, oneOff: true } })
  expect(new Set(started.map((task) => task.ownerId))).toEqual(new Set([staff[0]]))
  const told = await db().outboxMessage.findMany()
  expect(told.map(({ dedupeKey }) => dedupeKey?.slice(-36)).sort()).toEqual([staff[0], backupId].sort())

  accepted(await reportIncident(clerk, reportIncidentInput.parse({ eventId: OFFICE_ID, planId, place: "机房" }), when))
  expect((await incidentsPageData(organiser, OFFICE_ID, EVE))?.incidents.map(({ place }) => place)).toEqual(["机房"])
  accepted(await addUsualPlans(organiser, { eventId, ownerId: null, backupId: null, phone: "" }, when))
  expect((await incidentsPageData(clerk, eventId, EVE))?.officePlans).toEqual([])
})

test("whoever has left all bodies of the directory gets no shift after their last day", async () => {
  const { organiser, persons, ids, wish, bodyId } = await officeOnDuty()
  const [gone = "", moved = ""] = persons.slice(-2)
  await db().bodyMember.updateMany({ where: { personId: { in: [gone, moved] } }, data: { untilDay: "2028-02-03" } })
  await db().bodyMember.create({ data: { bodyId, personId: moved, fromDay: "2028-02-04" } })
  accepted(await makeOfficeRoster(organiser, wish, EVE))
  const later = (personId: string) =>
    db().dutyShift.count({ where: { holderId: ids[personId], endsAt: { gt: at("2028-02-04", "00:00") } } })
  expect([await later(gone), (await later(moved)) > 0]).toEqual([0, true])
})

test("the printed roster has one row for a day with two shifts, and names its leader once", async () => {
  const { organiser, wish } = await officeOnDuty()
  accepted(await makeOfficeRoster(organiser, { ...wish, ...monthAround("2028-03"), staff: "08:00 20:00" }, EVE))
  const { bytes } = accepted(await printDuty(organiser, { eventId: OFFICE_ID, month: "2028-03", format: "pdf" }, when))
  const text = (await textInFile(Buffer.from(bytes))).replace(/\s/g, "")
  expect(text).toContain("带班领导（8:00至次日8:00）")
  expect(text).toMatch(/3月7日（星期二）\D+\d{11}8:00至20:00\D+\d{11}20:00至次日8:00\D+\d{11}3月8日/)
})

test("a shift, and a request to swap it, stay to be told until the shift is over", async () => {
  const { organiser } = await officeOnDuty()
  await db().person.updateMany({ data: { email: "" } })
  await db().handMessage.deleteMany()
  accepted(await makeOfficeRoster(organiser, { ...monthAround("2028-03"), leader: "08:00", staff: "08:00" }, EVE))
  const shiftOn = (day: string) =>
    db().dutyShift.findFirstOrThrow({ where: { role: "staff", startsAt: at(day, "08:00") } })
  const [own, other] = [await shiftOn("2028-03-14"), await shiftOn("2028-03-17")]
  accepted(await askSwap(organiser, { eventId: OFFICE_ID, shiftId: own.id, otherId: other.id }, EVE))
  const untold = async (day: string) => JSON.stringify((await waitingLines(at(day, "09:00"))).map(({ words }) => words))
  expect.soft(await untold("2028-03-13")).toContain("换班申请待答复")
  expect(await untold("2028-03-20")).toContain("3月25日")
  expect(await untold("2028-03-20")).not.toMatch(/3月10日|换班/)
  expect(await untold("2028-04-02")).toBe("[]")
})

test("time between two rosters is no gap, and neither are hand-overs at different hours, but a missing shift is", async () => {
  const { organiser } = await officeOnDuty()
  const holidays = [
    { name: "劳动节", off: ["2028-05-01", "2028-05-02"], worked: [] },
    { name: "国庆节", off: ["2028-10-02", "2028-10-03"], worked: [] },
  ]
  const settings = { ownDays: { 2028: holidays } }
  await db().officeSettings.upsert({ where: { id: "office" }, create: { settings }, update: { settings } })
  const hours = { leader: "08:30", staff: "08:00" }
  accepted(await makeOfficeRoster(organiser, { from: "2028-04-29", to: "2028-05-02", ...hours }, EVE))
  accepted(await makeOfficeRoster(organiser, { from: "2028-09-30", to: "2028-10-03", ...hours }, EVE))
  const paper = async (asked: { month: string; holiday?: string }) => {
    const { bytes } = accepted(await printDuty(organiser, { eventId: OFFICE_ID, format: "pdf", ...asked }, when))
    return (await textInFile(Buffer.from(bytes))).replace(/\s/g, "")
  }
  const autumn = { month: "", holiday: "2028-10-02" }
  expect.soft(await paper(autumn)).toContain("2028年9月30日至10月3日")
  for (const asked of [autumn, { month: "2028-05" }]) expect.soft(await paper(asked)).not.toMatch(/空缺|待补充/)

  await db().dutyShift.deleteMany({ where: { role: "staff", startsAt: at("2028-10-03", "08:00") } })
  for (const asked of [autumn, { month: "2028-10" }]) expect(await paper(asked)).toMatch(/尚缺带班领导或值班员.*空缺/)
})

test("a shift that is not taken over in time waits on Today for the planners and its holder", async () => {
  const { organiser, clerk } = await officeOnDuty()
  const { id: shiftId, holder } = await db().dutyShift.findFirstOrThrow({
    where: { role: "staff", startsAt: at("2028-02-10", "08:00") },
    include: { holder: { include: { person: true } } },
  })
  const today = async (actor: UserActor, time: string, personId: string | null = null) => {
    const input = { ...when, actor, now: at("2028-02-10", time), zone: "Asia/Shanghai", personId, events: new Map() }
    return (await waiting(input)).map(({ sentence }) => sentence)
  }
  expect(await today(organiser, "08:04")).toEqual([])
  expect(await today(organiser, "08:40")).toHaveLength(2)
  expect(await today(clerk, "08:40")).toEqual([])
  expect(await today(clerk, "08:40", holder?.personId)).toEqual([`${holder?.person.name}逾时未接班`])
  const taking = { eventId: OFFICE_ID, shiftId, seen: handOverSeen(undefined, []) }
  accepted(await takeOverShift(organiser, taking, at("2028-02-10", "08:41")))
  expect(await today(organiser, "08:42")).toHaveLength(1)
})

test("a text about duty or a car gives the office's number as its contact, and none from the directory", {
  tags: "ci",
}, async () => {
  const { organiser, outsider, persons, wish } = await officeOnDuty()
  const admin = await makeUser("admin", "ADMINISTRATOR")
  const names = ["丙排班", "丁审批", "乙调度"]
  for (const [nth, { id }] of [organiser, outsider, admin].entries())
    await db().user.update({ where: { id }, data: { person: { create: { name: names[nth], phone: `555010${nth}` } } } })
  await db().person.updateMany({ data: { email: "" } })
  await db().handMessage.deleteMany()
  accepted(await makeOfficeRoster(organiser, { ...wish, ...monthAround("2028-03") }, EVE))
  await transaction((tx) => tellAboutCars(tx, { personIds: [persons[0]], lines: () => ["九点上车"] }, EVE))
  const textOf = async (kind: string) => {
    const { matters } = await untoldFor(admin, EVE, OFFICE_ID)
    const { round, open } = matters.find((matter) => matter.open[0]?.kind === kind)
    return accepted(await ownTextOf(admin, { round, participationId: open[0].participationId }, EVE))
  }
  for (const kind of ["duty", "cars"]) expect(await textOf(kind)).not.toContain("555010")
  const settings = { ...(await officeSettingsOf()), contactPhone: "5550199" }
  await db().officeSettings.upsert({
    where: { id: "office" },
    create: { id: "office", settings },
    update: { settings },
  })
  for (const kind of ["duty", "cars"]) expect(await textOf(kind)).toContain("5550199")
})
