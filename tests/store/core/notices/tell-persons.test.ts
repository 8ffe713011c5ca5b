import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { GET } from "@/app/p/[link]/route"
import { linkablePeople } from "@/lib/core/accounts/queries/accounts"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { staffPlacesInOffice } from "@/lib/core/directory/store/office-list"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { tellSigners } from "@/lib/deputies/suggestions/store/tell"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { db, transaction } from "@/lib/platform/db"
import { staffChoices } from "@/lib/session/tasks/queries/staff"
import { EARLY, handedIn, itemOf, LATE, sessionWithIntake } from "@/tests/store/deputies/suggestions/session"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { ask } from "@/tests/support/whole-state"

freshDatabase()

const eventId = OFFICE_ID

async function ownPage(placeId: string): Promise<string> {
  const [issued] = accepted(await linkTokensFor(THE_PROGRAM, eventId, [placeId]))
  const link = String(issued?.path).replace("/p/", "")
  const answer = await GET(new Request(`http://localhost/p/${link}`), { params: Promise.resolve({ link }) })
  expect(answer.status).toBe(200)
  return answer.text()
}

test("a deputy who is told of a suggestion after the session is in no picker of staff, and has no link to the duty", async () => {
  const session = await sessionWithIntake("a")
  const item = await itemOf(await handedIn(session, [0]))
  const { personId } = session.deputy(0)
  const tell = () => transaction((tx) => tellSigners({ tx, now: EARLY }, item, item.signers, () => "已交办"))
  await tell()
  expect(await db().participation.count({ where: { eventId, personId } })).toBe(0)
  await db().event.update({ where: { id: session.eventId }, data: { archivedAt: EARLY } })
  await tell()
  const { id } = await db().participation.findFirstOrThrow({ where: { eventId, personId } })
  const administrator = await makeUser("administrator", "ADMINISTRATOR")
  const asStaff = async () => ({
    ofTasks: (await staffChoices(eventId)).leaders.some((choice) => choice.id === id),
    ofAccounts: (await linkablePeople(administrator)).some((person) => person.id === personId),
    dutyLink: /href="[^"]*\/day"/.test(await ownPage(id)),
  })
  expect(await asStaff()).toEqual({ ofTasks: false, ofAccounts: false, dutyLink: false })
  await transaction((tx) => staffPlacesInOffice(tx, [personId]))
  await tell()
  expect(await asStaff()).toEqual({ ofTasks: true, ofAccounts: true, dutyLink: true })
})

type Place = { id: string; personId: string }
const span = { startsAt: EARLY, endsAt: LATE }
const task = (more: object) => db().task.create({ data: { eventId, kind: "OTHER", title: "换灯泡", ...more } })
const plan = (title: string, more: object) =>
  db().contingencyPlan.create({ data: { eventId, title, trigger: "", reportMinutes: 10, ...more } })
const member = (kind: string, { personId }: Place) =>
  db().body.create({ data: { name: kind, kind, members: { create: { personId } } } })

const ROWS: readonly [name: string, category: string, make: (place: Place) => Promise<unknown>][] = [
  ["only told", "INVITED", async () => null],
  ["deputy", "INVITED", (place) => member("congress", place)],
  ["leader of a task", "INVITED", ({ id }) => task({ leaderId: id })],
  ["duty member", "STAFF", ({ id }) => db().dutyMember.create({ data: { participationId: id, role: "duty" } })],
  [
    "shift",
    "STAFF",
    ({ id }) => db().dutyShift.create({ data: { ...span, eventId, role: "duty", plannedAs: "workday", holderId: id } }),
  ],
  ["duty leave", "STAFF", ({ id }) => db().dutyLeave.create({ data: { ...span, participationId: id } })],
  ["owner of a task", "STAFF", ({ id }) => task({ ownerId: id })],
  ["backup of a task", "STAFF", ({ id }) => task({ backupId: id })],
  ["helper of a task", "STAFF", ({ id }) => task({ helpers: { create: { participationId: id } } })],
  [
    "owner of an area",
    "STAFF",
    ({ id }) => db().areaLead.create({ data: { eventId, area: "logistics", ownerId: id } }),
  ],
  ["owner of a plan", "STAFF", ({ id }) => plan("停电", { ownerId: id })],
  ["backup of a plan", "STAFF", ({ id }) => plan("火警", { backupId: id })],
  [
    "account",
    "STAFF",
    async ({ personId }) =>
      db().user.update({ where: { id: (await makeUser("clerk", "CLERK")).id }, data: { personId } }),
  ],
  ["staff body", "STAFF", (place) => member("staff", place)],
]

test("the upgrade makes guests of those on the office's list who do not work there, and leaves other lists alone", async () => {
  const session = await sessionWithIntake("b")
  await db().participation.updateMany({ where: { eventId: session.eventId }, data: { category: "STAFF" } })
  for (const [name, , make] of ROWS) {
    const { id: personId } = await db().person.create({ data: { name, unit: "upgraded" } })
    const places = await transaction((tx) => staffPlacesInOffice(tx, [personId]))
    await make({ id: places.get(personId) as string, personId })
  }
  await ask(
    process.env.DATABASE_URL as string,
    readFileSync("prisma/migrations/0065_guests_of_the_office/migration.sql", "utf8"),
  )
  const places = await db().participation.findMany({
    where: { person: { unit: "upgraded" } },
    include: { person: true },
    orderBy: { listNumber: "asc" },
  })
  expect(places.map(({ person, category }) => [person.name, category])).toEqual(ROWS.map((row) => row.slice(0, 2)))
  expect(await db().participation.count({ where: { eventId: session.eventId, category: "STAFF" } })).toBe(6)
})
