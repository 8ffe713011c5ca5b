import { beforeEach, expect, it } from "vitest"
import { deleteEvent } from "@/lib/core/events/store/remove"
import { officeSettings } from "@/lib/core/office/schema"
import { updateOfficeSettings } from "@/lib/core/office/store/settings"
import { pageOfRoster, rosterFor } from "@/lib/core/people/queries/roster"
import { rosterView } from "@/lib/core/people/schema/roster-view"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { revealPhone } from "@/lib/core/people/store/reveal"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { dueToErase } from "@/lib/workflows/privacy/queries/due"
import { handOutsAbout } from "@/lib/workflows/privacy/queries/hand-outs"
import { keepByRule } from "@/lib/workflows/privacy/store/retention"
import { emptyTables, freshDatabase } from "@/tests/support/database"
import { accepted, codeOf, published } from "../publishing/flow"
import { type SmallSession, smallSession } from "../publishing/session"
import { tablesWith } from "./traces"

freshDatabase()

let session: SmallSession
let administrator: UserActor
let count = 0
beforeEach(async () => {
  await emptyTables("Person", "Event", "AuditEntry", "OfficeSettings", "Venue")
  session = await smallSession(`rule${count++}`)
  administrator = { ...session.organiser, role: "ADMINISTRATOR" }
})

const set = async (settings: object) =>
  accepted(await updateOfficeSettings(administrator, officeSettings.parse(settings)))
/** The session ends on 14 January 2027. */
const day = (text: string) => new Date(`${text}T04:00:00Z`)

it("people are erased months after their last event, announced a month before, and never while the rule is off", async () => {
  expect(await keepByRule(day("2040-01-01"))).toEqual({ entries: 0, people: 0 })
  await set({ eraseMonths: 6 })
  // As if the rule had stood for long.
  await db().$executeRaw`UPDATE "OfficeSettings" SET settings = jsonb_set(settings, '{eraseSince}', '"2027-01-01"')`
  expect(await dueToErase(day("2027-06-10"))).toEqual({ due: [], announced: 0 })
  expect(await dueToErase(day("2027-06-20"))).toEqual({ due: [], announced: 5 })
  expect(await waitingFor(administrator, day("2027-06-20"))).toMatchObject([
    { code: "people_to_erase", sentence: "5 人的个人信息将在 30 天内按规则清除" },
  ])
  expect((await keepByRule(day("2027-07-14"))).people).toBe(0)
  const both = await Promise.all([keepByRule(day("2027-07-15")), keepByRule(day("2027-07-15"))])
  expect(both[0].people + both[1].people).toBe(5)
  expect(await db().person.count()).toBe(0)
})

it("a new rule is announced for thirty days, also when it is made stricter", async () => {
  await set({ eraseMonths: 6 })
  const since = async () => (await db().officeSettings.findFirstOrThrow()).settings as { eraseSince: string }
  const first = (await since()).eraseSince
  expect(first).toMatch(/^\d{4}-\d{2}-\d{2}$/)
  await db().$executeRaw`UPDATE "OfficeSettings" SET settings = jsonb_set(settings, '{eraseSince}', '"2040-01-01"')`
  expect((await dueToErase(day("2040-01-30"))).due).toEqual([])
  expect((await dueToErase(day("2040-01-31"))).due).toHaveLength(5)
  await set({ eraseMonths: 12, eraseSince: "1999-01-01" })
  expect((await since()).eraseSince).toBe("2040-01-01")
  await set({ eraseMonths: 3 })
  expect((await since()).eraseSince).toBe(first)
})

it("who has an account or another event to come stays", async () => {
  await set({ eraseMonths: 1 })
  await db().$executeRaw`UPDATE "OfficeSettings" SET settings = jsonb_set(settings, '{eraseSince}', '"2027-01-01"')`
  const personOf = async (name: string) => (await db().person.findFirstOrThrow({ where: { name } })).id
  await db().user.update({ where: { id: session.clerk.id }, data: { personId: await personOf("周海燕") } })
  const later = await db().event.create({
    data: { title: "三次会议", shortTitle: "三次会议", startsOn: "2028-01-12", endsOn: "2028-01-13" },
  })
  await db().participation.create({
    data: { eventId: later.id, personId: await personOf("王伟"), category: "DEPUTY" },
  })
  expect((await keepByRule(day("2027-06-01"))).people).toBe(3)
  expect((await db().person.findMany({ select: { name: true } })).map(({ name }) => name).sort()).toEqual([
    "周海燕",
    "王伟",
  ])
})

it("phones are masked in lists; looking at one is recorded once an hour, and others find nobody", async () => {
  const phones = async () =>
    new Set(
      (await pageOfRoster(await rosterFor(session.organiser, session.eventId), rosterView.parse({})))?.rows.map(
        (row) => row.phone,
      ),
    )
  expect(await phones()).toEqual(new Set(["139****0000"]))
  const input = { eventId: session.eventId, id: session.people.李龚 ?? "" }
  const now = new Date()
  expect(accepted(await revealPhone(session.organiser, input, now))).toEqual({
    phone: "13900000000",
    email: "ligong@example.cn",
  })
  accepted(await revealPhone(session.organiser, input, now))
  expect(await handOutsAbout([input.id])).toMatchObject([{ action: "people.reveal", title: "李龚", people: 1 }])
  accepted(await revealPhone(session.second, input, now))
  expect(await handOutsAbout([input.id])).toHaveLength(2)
  for (const actor of [session.checker, session.outsider])
    expect(codeOf(await revealPhone(actor, input, now))).toBe("no_such_person")
  await set({ maskPhones: false })
  expect(await phones()).toEqual(new Set(["13900000000"]))
})

/** Gives each of these people one thing outside of events that needs them, up to July 2027. */
async function useElsewhere(): Promise<void> {
  const personOf = async (name: string) => (await db().person.findFirstOrThrow({ where: { name } })).id
  const [from, to] = [day("2027-07-01"), day("2027-07-02")]
  await db().user.update({ where: { id: session.clerk.id }, data: { personId: await personOf("周海燕") } })
  const { id: roomId } = await db().room.findFirstOrThrow()
  const people = { create: { personId: await personOf("王伟") } }
  await db().booking.create({
    data: { roomId, title: "例会", startsAt: from, endsAt: to, bookedById: "", bookedByName: "", people },
  })
  const appointment = { subjectKind: "PERSON", cause: "APPOINTMENT", causeId: "", title: "调研", exclusive: false }
  await db().occupancy.create({ data: { ...appointment, subjectId: await personOf("张三"), from, to } })
  const record = { date: "2027-07-02", meeting: "视察", category: "activity", standing: "absent", approved: false }
  await db().enteredAttendance.create({
    data: {
      ...record,
      personId: await personOf("赵四"),
      eventId: session.eventId,
      reason: "",
      askedOn: "",
      byName: "",
    },
  })
}
const names = async () => (await db().person.findMany({ select: { name: true } })).map(({ name }) => name).sort()

it("a deleted event takes its people along, except those whom something else needs", async () => {
  await useElsewhere()
  accepted(await deleteEvent(session.organiser, session.eventId))
  expect(await names()).toEqual(["周海燕", "张三", "王伟", "赵四"])
})

it("people on no list are erased months after their last booking, appointment or record", async () => {
  await set({ eraseMonths: 1 })
  await db().$executeRaw`UPDATE "OfficeSettings" SET settings = jsonb_set(settings, '{eraseSince}', '"2027-01-01"')`
  await useElsewhere()
  accepted(await deleteEvent(session.organiser, session.eventId))
  for (const today of ["2027-02-01", "2027-08-02"]) expect((await keepByRule(day(today))).people).toBe(0)
  expect((await dueToErase(day("2027-08-02"))).announced).toBe(3)
  const both = await Promise.all([keepByRule(day("2027-08-03")), keepByRule(day("2027-08-03"))])
  expect(both[0].people + both[1].people).toBe(3)
  expect(await names()).toEqual(["周海燕"])
})

it("who has left the last list is announced first, and then leaves its published versions too", async () => {
  await set({ eraseMonths: 1 })
  await db().$executeRaw`UPDATE "OfficeSettings" SET settings = jsonb_set(settings, '{eraseSince}', '"2027-01-01"')`
  await published(session)
  await db().event.update({ where: { id: session.eventId }, data: { endsOn: "2031-01-01" } })
  await useElsewhere()
  accepted(await deleteParticipants(session.organiser, { eventId: session.eventId, ids: [session.people.赵四 ?? ""] }))
  expect((await keepByRule(day("2030-01-01"))).people).toBe(0)
  expect(await dueToErase(day("2030-01-10"))).toEqual({ due: [], announced: 1 })
  expect(await tablesWith("赵四")).toContain("PlanVersion")
  expect((await keepByRule(day("2030-02-02"))).people).toBe(1)
  expect(await tablesWith("赵四")).toEqual([])
})

it("a former deputy stays, because their record would go with them", async () => {
  await set({ eraseMonths: 1 })
  await db().$executeRaw`UPDATE "OfficeSettings" SET settings = jsonb_set(settings, '{eraseSince}', '"2027-01-01"')`
  const { id: personId } = await db().person.findFirstOrThrow({ where: { name: "王伟" } })
  await db().body.create({
    data: { name: "县人大", kind: "congress", members: { create: { personId, untilDay: "2027-02-01" } } },
  })
  await db().participation.deleteMany()
  await db().person.updateMany({ data: { unlistedAt: day("2027-02-01") } })
  const { due } = await dueToErase(day("2040-01-01"))
  expect([due.length, due.includes(personId)]).toEqual([4, false])
})
