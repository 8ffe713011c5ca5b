import { beforeAll, expect, test } from "vitest"
import { OPTIONAL_AREAS } from "@/lib/core/office/schema/areas"
import { chooseAreas } from "@/lib/core/office/store/areas"
import { db } from "@/lib/platform/db"
import { at, type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { call, tokenOf } from "@/tests/support/api/client"
import { freshDatabase } from "@/tests/support/database"
import { storeShift } from "@/tests/support/shifts/stored"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let session: SmallSession
let token: string
let people: { id: string; personId: string }[]
const hours = (from: string, to: string) => ({
  eventId: session.eventId,
  startsAt: at("2027-01-13", from),
  endsAt: at("2027-01-13", to),
})
const list = async (search = "", secret = token) => (await call(secret, `GET /shifts?${search}`)).body

beforeAll(async () => {
  session = await smallSession()
  token = await tokenOf(session.organiser, { areas: ["tasks"] })
  people = await db().participation.findMany({ orderBy: { id: "asc" }, take: 2 })
})

test("it lists the rota and, unless Duty is off, the duty roster, each with its people", async () => {
  const personIds = people.map(({ personId }) => personId)
  await storeShift(
    { ...hours("08:00", "10:00"), post: "签到", needed: 3 },
    people.map(({ id }) => id),
  )
  const { id } = await db().dutyShift.create({
    data: { ...hours("12:00", "18:00"), role: "leader", plannedAs: "workday", holderId: people[0]?.id },
  })
  const desk = { role: "post", post: "签到", needed: 3, startsAt: "2027-01-13T00:00:00.000Z", personIds }
  const duty = { role: "leader", personIds: personIds.slice(0, 1) }
  const first = await list("limit=1")
  expect(first.data).toMatchObject([desk])
  expect(await list(`limit=1&cursor=${first.nextCursor}`)).toMatchObject({ data: [duty], nextCursor: null })
  expect((await list("from=2027-01-13T02:00:00Z")).data).toMatchObject([duty])
  expect((await list("", await tokenOf(session.outsider))).data).toEqual([])

  await chooseAreas(await makeUser("admin", "ADMINISTRATOR"), { on: OPTIONAL_AREAS.filter((area) => area !== "duty") })
  expect((await list()).data).toMatchObject([desk])
  expect((await call(token, `GET /shifts/${id}`)).status).toBe(404)
})

test("changed since tells of a new holder, of one who became another person, and of a deleted shift", async () => {
  const shiftId = await storeShift({ ...hours("14:00", "15:00"), post: "引导" })
  const after = async (change: () => Promise<unknown>) => {
    const { _max } = await db().apiChange.aggregate({ _max: { at: true } })
    await new Promise((resolve) => setTimeout(resolve, 5))
    await change()
    return list(`changedSince=${new Date(Number(_max.at) + 1).toISOString()}`)
  }
  const { id: participationId, personId } = people[1] ?? expect.unreachable()
  const added = await after(() => db().shiftHolder.create({ data: { shiftId, participationId } }))
  expect(added.data).toMatchObject([{ id: shiftId, personIds: [personId] }])
  const twin = await db().person.create({ data: { name: "同一人" } })
  const merged = await after(() =>
    db().participation.update({ where: { id: participationId }, data: { personId: twin.id } }),
  )
  expect(merged.data.at(-1)).toMatchObject({ id: shiftId, personIds: [twin.id] })
  expect(await after(() => db().dutyShift.delete({ where: { id: shiftId } }))).toMatchObject({
    data: [],
    deleted: [shiftId],
  })
})
