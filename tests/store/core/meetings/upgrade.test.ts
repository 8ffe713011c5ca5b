import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { proposeFreeSeating, proposeOpensEvent } from "@/lib/core/meetings/rules/propose"
import { db } from "@/lib/platform/db"
import { parseEventFile } from "@/lib/workflows/event-file/rules/read"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { conference } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { asOwner, freshDatabase } from "@/tests/support/database"
import { runMigrationPart } from "@/tests/support/releases/migration-part"

freshDatabase({ forEachTest: true })

const migration = readFileSync("prisma/migrations/0117_session_people/migration.sql", "utf8")
const upgrade = () => asOwner(migration.slice(migration.indexOf("-- Free seating")))
const startsAt = new Date("2027-01-14T12:00:00Z")

test("the upgrade gives free seating where the title, the kind or the length did", async () => {
  const { eventId } = await conference()
  const titles = [
    "Lunch",
    "Lunch and dinner",
    "Welcome reception",
    "The reception of Homer",
    "Tea: posters",
    "Teams",
    "Detour",
    "Campus tour",
    "Networking – hall",
    "午餐",
    "午餐会",
    "欢迎晚宴",
    "茶歇（一）",
    "参观工厂",
    "Keynote",
  ]
  const sessions = titles.flatMap((title) =>
    [
      ["OTHER", 30],
      ["MEAL", 30],
      ["MEAL", 45],
      ["REGISTRATION", 60],
    ].map(([kind, minutes]) => ({ title, kind, from: 0, to: minutes })),
  )
  await db().meeting.createMany({
    data: sessions.map(({ title, kind, to }, position) => ({
      eventId,
      title,
      kind,
      position,
      startsAt,
      endsAt: new Date(+startsAt + to * 60_000),
    })),
  })
  await upgrade()
  const stored = await db().meeting.findMany({ orderBy: { position: "asc" } })
  expect(stored.map(({ title, freeSeating }) => [title, freeSeating])).toEqual(
    sessions.map((session) => [session.title, proposeFreeSeating(session)]),
  )
  expect(stored.filter(({ kind, freeSeating }) => kind === "OTHER" && freeSeating)).toHaveLength(8)
})

test("the upgrade links the speakers whom an agenda named plainly, and creates nobody", async () => {
  const forum = await conference()
  accepted(
    await forum.addPeople(
      "Name,Email\nAnn Lee,a@example.test\n王伟,w@example.test\n王伟民,m@example.test\n李娜,l@example.test\n李娜,n@example.test",
    ),
  )
  const speakers = ["Ann Lee", "县长 王伟", "王伟民（城关镇）、Ann Lee", "李娜、王伟", "Cy Marsh"]
  const agenda = { create: speakers.map((speaker, position) => ({ title: "Report", speaker, position })) }
  await db().meeting.create({ data: { eventId: forum.eventId, title: "Maps", kind: "OTHER", agenda } })
  await upgrade()
  const people = await db().participation.findMany({ where: { eventId: forum.eventId }, include: { person: true } })
  const items = await db().agendaItem.findMany({ orderBy: { position: "asc" } })
  const nameOf = (id) => people.find((place) => place.id === id).person.name
  expect(items.map(({ reporterIds }) => reporterIds.map(nameOf).sort())).toEqual([
    ["Ann Lee"],
    ["王伟"],
    ["Ann Lee", "王伟民"],
    [],
    [],
  ])
  expect(people).toHaveLength(5)
})

test("an event file without the field gets free seating as the database does, and one with it keeps the choice", async () => {
  const { actor, eventId } = await conference()
  await db().meeting.createMany({
    data: ["Lunch", "Keynote"].map((title, position) => ({ eventId, title, position, kind: "OTHER" })),
  })
  const { bytes } = await exportEvent(actor, eventId, { personalData: true, packed: false }, startsAt)
  const file = JSON.parse(Buffer.from(bytes).toString())
  const seating = () =>
    Object.fromEntries(
      accepted(parseEventFile(JSON.stringify(file))).tables.Meeting.map((row) => [row.title, row.freeSeating]),
    )
  expect(seating()).toEqual({ Lunch: false, Keynote: false })
  for (const row of file.tables.Meeting) delete row.freeSeating
  expect(seating()).toEqual({ Lunch: true, Keynote: false })
})

test("the upgrade and an older event file mark the opening as a new session gets it, and leave nothing to publish", async () => {
  const forum = await conference()
  const { actor, eventId } = forum
  const openings = [
    "Opening plenary",
    "Welcome and opening remarks",
    "Opening: soil",
    "开幕式暨颁奖",
    "大会（开幕）",
    "第一次全体会议",
  ]
  const others = [
    "Opening hours",
    "Opening up data",
    "Reopening",
    "开幕式彩排",
    "开幕式（彩排）",
    "开幕前会见",
    "第十一次全体会议",
  ]
  const sessions = [...openings, ...others].map((title) => ({ title, kind: "PLENARY" }))
  sessions.push({ title: "Opening", kind: "REGISTRATION" }, { title: "代表团第一次全体会议", kind: "DELEGATION" })
  accepted(await forum.addPeople("Name\nAnn Lee"))
  await forum.addProgramme()
  await db().meeting.createMany({ data: sessions.map((session) => ({ ...session, eventId })) })
  const marked = (rows) => rows.flatMap(({ title, opensEvent }) => (opensEvent ? title : [])).sort()
  await runMigrationPart("0151_event_opening", "-- The opening")
  expect(marked(await db().meeting.findMany())).toEqual(openings.toSorted())
  expect(sessions.filter(proposeOpensEvent).map(({ title }) => title)).toEqual(openings)

  const { bytes } = await exportEvent(actor, eventId, { personalData: true, packed: false }, startsAt)
  const file = JSON.parse(Buffer.from(bytes).toString())
  for (const row of file.tables.Meeting) delete row.opensEvent
  expect(marked(accepted(parseEventFile(JSON.stringify(file))).tables.Meeting)).toEqual(openings.toSorted())

  await db().meeting.deleteMany({ where: { startsAt: null } })
  await db().meeting.updateMany({ where: { title: "Keynote" }, data: { title: "Opening keynote" } })
  await forum.publish()
  await runMigrationPart("0151_event_opening", "-- The opening")
  expect([marked(await db().meeting.findMany()), await forum.unpublished()]).toEqual([["Opening keynote"], []])
})
