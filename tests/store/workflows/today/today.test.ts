import { expect, it } from "vitest"
import { db } from "@/lib/platform/db"
import { firstSteps } from "@/lib/workflows/start/queries/office"
import { todayFor } from "@/lib/workflows/today/queries/today"
import { freshDatabase } from "@/tests/support/database"
import { NOW, published } from "../publishing/flow"
import { smallSession } from "../publishing/session"

freshDatabase({ forEachTest: true })

const at = (time: string) => new Date(`2027-01-${time}+08:00`)

it("shows each reader the day, the leaders and the week of their own events, and no confidential title", async () => {
  const { organiser, clerk, outsider, eventId, people } = await smallSession()
  const leading = (name: string, post: string) =>
    db().participation.update({
      where: { id: people[name] },
      data: { person: { update: { unit: "县人大常委会", post } } },
    })
  await leading("张三", "副主任")
  const { personId } = await leading("李龚", "主任")
  const { id: roomId } = await db().room.findFirstOrThrow()
  const secret = { roomId, title: "干部考察谈话", confidential: true, bookedById: clerk.id, bookedByName: clerk.name }
  await db().booking.create({ data: { ...secret, startsAt: at("15T09:00"), endsAt: at("15T10:00") } })
  const hold = { subjectKind: "PERSON", subjectId: personId, cause: "APPOINTMENT", causeId: "a", exclusive: false }
  await db().occupancy.create({
    data: { ...hold, title: "体检", confidential: true, from: at("13T11:00"), to: at("13T12:00") },
  })

  const day = await todayFor(organiser, at("13T09:00"))
  expect(day.meetings.map(({ title, people, shown }) => [title, people, shown?.phase])).toEqual([
    ["第一次全体会议", 4, "inSession"],
    ["代表团审议", 2, "notBegun"],
  ])
  expect(day.leaders.map(({ name, blocks }) => [name, ...blocks.map(({ title }) => title)])).toEqual([
    ["李龚", "第一次全体会议", "", "代表团审议"],
    ["张三", "第一次全体会议"],
  ])
  expect(day.events).toMatchObject([{ id: eventId, daysLeft: 0, people: 5, done: 0, tasks: 3 }])
  expect(day.week.map(({ lines }) => lines.length)).toEqual([0, 0, 2, 0, 1, 0, 0])
  expect(JSON.stringify(day)).not.toContain(secret.title)

  const onSunday = await todayFor(clerk, at("17T23:30"))
  expect(onSunday).toMatchObject({ meetings: [], leaders: [], events: [], isEmpty: false })
  expect(onSunday.week[0]?.day).toBe("2027-01-18")
  const onFriday = await todayFor(clerk, at("15T23:30"))
  expect(onFriday.week[4]).toMatchObject({ day: "2027-01-15", lines: [{ title: secret.title }] })
  expect(await todayFor(outsider, at("13T09:00"))).toMatchObject({ meetings: [], leaders: [], isEmpty: true })
})

it("shows what runs past midnight from the beginning of its second day", async () => {
  const { clerk } = await smallSession()
  const { id: roomId } = await db().room.findFirstOrThrow()
  const night = { roomId, title: "防汛调度", bookedById: clerk.id, bookedByName: clerk.name }
  await db().booking.create({ data: { ...night, startsAt: at("18T22:10"), endsAt: at("19T01:10") } })
  const { week } = await todayFor(clerk, at("18T09:00"))
  expect(week.slice(0, 2).map(({ from, lines }) => lines.map((line) => line.from - from))).toEqual([
    [22 * 60 + 10],
    [0],
  ])
})

it("offers the set-up guide until an event is published, and then only on request", async () => {
  const session = await smallSession()
  const admin = { ...session.organiser, role: "ADMINISTRATOR" } as const
  await db().officeSettings.create({ data: { id: "office", settings: { settingUp: true } } })
  expect(await firstSteps(admin, NOW)).toMatchObject({ isOffered: true })
  await published(session)
  expect(await firstSteps(admin, NOW)).toBeNull()
  expect(await firstSteps(admin, NOW, true)).toMatchObject({ isOffered: false })
  expect(await firstSteps(session.organiser, NOW, true)).toBeNull()
})
