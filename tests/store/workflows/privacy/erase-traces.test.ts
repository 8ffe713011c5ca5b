import { beforeEach, expect, it } from "vitest"
import { ownRequestInput } from "@/lib/cars/cars/schema/request"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { askOwnCar } from "@/lib/cars/cars/store/own"
import { saveDistance } from "@/lib/cars/cars/store/places"
import { makeRequest } from "@/lib/cars/cars/store/requests"
import { smallFleet } from "@/lib/cli/demo/parts/cars"
import { verifyAudit } from "@/lib/core/audit/queries/verify"
import { sealAudit } from "@/lib/core/audit/store/seal"
import { mergePersons } from "@/lib/core/directory/store/merge"
import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { createParticipant, updateParticipant } from "@/lib/core/people/store/edit"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { itemInput, moveInput } from "@/lib/follow-up/follow-up/schema/inputs"
import { moveItem, openItem } from "@/lib/follow-up/follow-up/store/items"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { db, inTransaction } from "@/lib/platform/db"
import { roundInput, USUAL_ROUND } from "@/lib/veterans/schema/round"
import { veteranInput } from "@/lib/veterans/schema/veteran"
import { setUpRoll } from "@/lib/veterans/store/roll"
import { saveRound } from "@/lib/veterans/store/rounds"
import { shareOutRound } from "@/lib/veterans/store/stops"
import { saveTeam } from "@/lib/veterans/store/teams"
import { saveVeteran } from "@/lib/veterans/store/veterans"
import { erasePerson, eraseUnlisted } from "@/lib/workflows/privacy/store/erase"
import { call, tokenOf } from "@/tests/support/api/client"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { accepted, NOW, published } from "../publishing/flow"
import { type SmallSession, smallSession } from "../publishing/session"
import { tablesWith } from "./traces"

freshDatabase({ forEachTest: true })

let session: SmallSession
let administrator: UserActor
beforeEach(async () => {
  session = await smallSession()
  administrator = await makeUser("administrator", "ADMINISTRATOR")
})

const personAt = async (id: string): Promise<string> =>
  (await db().participation.findUniqueOrThrow({ where: { id } })).personId

/** Seals the log, erases, and finds none of the traces in any column. `traces`: each with tables in which it stood before. */
async function expectNothingLeft(traces: Record<string, string[]>, erase: () => Promise<unknown>): Promise<void> {
  while ((await sealAudit(() => NOW, 5)) === 0);
  for (const [trace, tables] of Object.entries(traces))
    expect(await tablesWith(trace), trace).toEqual(expect.arrayContaining(tables))
  await erase()
  for (const trace of Object.keys(traces)) expect(await tablesWith(trace), trace).toEqual([])
  expect(await verifyAudit()).toMatchObject({ faults: 0, first: null })
}

it("a veteran leaves rides, private places, the driver's messages and what they did by their link", async () => {
  const places = await smallFleet("2027-01-01", administrator.id, administrator.id)
  const baseId = places.get("县人大机关") ?? ""
  await db().person.updateMany({ where: { driver: { isNot: null } }, data: { email: "drivers@example.org" } })
  accepted(await setUpRoll(administrator, { bodyId: "", keeperIds: [] }))
  const enter = async (name: string, phone: string, address: string) =>
    accepted(await saveVeteran(administrator, veteranInput.parse({ name, phone, address }), NOW)).personId
  const personId = await enter("钱松龄", "13955501234", "城关镇和平街12号301")
  await enter("孙玉兰", "13955505678", "城关镇和平街40号")
  const checkUp = {
    kind: "checkUp",
    title: "体检",
    fromDay: "2027-01-12",
    untilDay: "2027-01-12",
    destination: "县医院",
  }
  const round = roundInput.parse({ ...USUAL_ROUND.checkUp, ...checkUp })
  const { roundId } = accepted(await saveRound(administrator, round, NOW))
  const leaderIds = [await personAt(session.people.周海燕)]
  accepted(await saveTeam(administrator, { roundId, teamId: "", name: "第1组", leaderIds, others: "" }, NOW))
  accepted(await shareOutRound(administrator, { roundId, anew: false }, NOW))

  accepted(await issueStandingLink(administrator, { personId }, NOW))
  const { id: linkId } = await db().standingLink.findFirstOrThrow({ where: { personId } })
  const own = { fromId: baseId, toName: "槐树巷7号女儿家", shape: "ONE_WAY", day: "2027-01-13", time: "09:00" }
  const holder = { kind: "standingLink", linkId, name: "钱松龄", personId } as const
  accepted(await askOwnCar(holder, ownRequestInput.parse(own), NOW))
  const toClinic = { ...own, toName: "市肿瘤医院", time: "14:00", purpose: "钱松龄化疗复查" }
  accepted(await askOwnCar(holder, ownRequestInput.parse(toClinic), NOW))
  const requests = await db().carRequest.findMany()
  for (const toId of new Set(requests.flatMap((request) => [request.fromId, request.toId])))
    await inTransaction((tx) => saveDistance(tx, administrator, { fromId: baseId, toId, minutes: 9, kilometres: 3 }))
  const requestIds = requests.map(({ id }) => id)
  accepted(await inTransaction((tx) => dispatchRequests(tx, administrator, requestIds, NOW)))
  const item = { title: "回访", sourceKind: "instruction", unit: "老干部局", deadline: "10天", ownerId: personId }
  const { id: itemId } = accepted(
    await openItem(administrator, itemInput.parse({ ...item, supervisorId: administrator.id }), NOW),
  )
  const byLink = { kind: "link", id: linkId, name: "钱松龄", personId, unitId: null } as const
  accepted(await moveItem(byLink, moveInput.parse({ itemId, kind: "accept" }), NOW))
  const trips = await db().trip.count()

  await expectNothingLeft(
    {
      钱松龄: ["AuditEntry", "CarRequest", "OutboxMessage"],
      13955501234: ["CarRequest"],
      和平街12号: ["CarRequest"],
      化疗复查: ["AuditEntry", "CarRequest"],
      槐树巷7号: ["AuditEntry", "OutboxMessage", "Place"],
      市肿瘤医院: ["AuditEntry", "OutboxMessage", "Place"],
    },
    async () => accepted(await eraseUnlisted(administrator, { personId })),
  )
  expect(await tablesWith("和平街40号")).toEqual(expect.arrayContaining(["CarRequest", "Veteran"]))
  expect([await db().place.count({ where: { name: "城关镇和平街" } }), await db().trip.count()]).toEqual([1, trips])
})

it("a passenger's destination leaves the driver's messages however it is written, and other places and texts stay", async () => {
  const fromId = (await smallFleet("2027-01-01", administrator.id, administrator.id)).get("县人大机关")
  await db().person.updateMany({ where: { driver: { isNot: null } }, data: { email: "drivers@example.org" } })
  const personIds = []
  for (const [at, name] of ["Elm", "Ann's B&B", "Elm Lodge"].entries()) {
    const { id: toId } = await db().place.create({ data: { name, unlisted: true } })
    const { id: riderId } = await db().person.create({ data: { name: at < 2 ? "闻人远" : "欧阳松" } })
    personIds.push(riderId)
    const way = { fromId, toId }
    accepted(await inTransaction((tx) => saveDistance(tx, administrator, { ...way, minutes: 9, kilometres: 3 })))
    const wish = { ...way, originKind: "form", approvedByName: "主任", riderIds: [personIds[at < 2 ? 0 : at]] }
    const when = toMinutes(new Date(`2027-01-13T0${2 * at + 1}:00:00Z`))
    const { requestId } = accepted(
      await inTransaction((tx) => makeRequest(tx, administrator, { ...wish, at: when }, NOW)),
    )
    accepted(await inTransaction((tx) => dispatchRequests(tx, administrator, [requestId], NOW)))
  }
  await db().meeting.update({ where: { id: session.opening }, data: { note: "Elm" } })
  const messages = async (): Promise<string> =>
    JSON.stringify([
      await db().outboxMessage.findMany({ select: { payload: true } }),
      await db().handMessage.findMany({ select: { words: true } }),
      await db().heardFact.findMany({ select: { value: true } }),
    ])
  const destinations = async () => new Set((await messages()).match(/Elm( Lodge)?|Ann\S*s B/g))
  expect(await destinations()).toEqual(new Set(["Elm", "Ann's B", "Elm Lodge"]))
  accepted(await eraseUnlisted(administrator, { personId: personIds[0] }))
  expect(await destinations()).toEqual(new Set(["Elm Lodge"]))
  expect(await db().meeting.count({ where: { note: "Elm" } })).toBe(1)
})

it("a rider's coming ride is cancelled, a shared one goes on, and it waits for another car when its driver is erased", async () => {
  const places = await smallFleet("2027-01-01", administrator.id, administrator.id)
  const { id: toId } = await db().place.create({ data: { name: "青山水库" } })
  const way = { fromId: places.get("县人大机关") ?? "", toId }
  accepted(await inTransaction((tx) => saveDistance(tx, administrator, { ...way, minutes: 9, kilometres: 3 })))
  const { id: personId } = await db().person.create({ data: { name: "闻人远" } })
  const otherId = await personAt(session.people.周海燕)
  for (const [day, riderIds] of [
    [20, [personId]],
    [21, [personId, otherId]],
  ] as const) {
    const at = toMinutes(new Date(`2027-01-${day}T02:00:00Z`))
    const wish = { ...way, at, riderIds: [...riderIds], originKind: "form", approvedByName: "主任" }
    const { requestId } = accepted(await inTransaction((tx) => makeRequest(tx, administrator, wish, NOW)))
    accepted(await inTransaction((tx) => dispatchRequests(tx, administrator, [requestId], NOW)))
  }
  const states = async (): Promise<string[]> =>
    [
      ...(await db().carRequest.findMany({ orderBy: { at: "asc" } })),
      ...(await db().trip.findMany({ orderBy: { startsAt: "asc" } })),
    ].map(({ state }) => state)

  accepted(await eraseUnlisted(administrator, { personId }))
  expect(await states()).toEqual(["CANCELLED", "APPROVED", "CANCELLED", "PLANNED"])
  expect(await tablesWith("闻人远")).toEqual([])
  const driver = await db().driver.findFirstOrThrow({ where: { trips: { some: { state: "PLANNED" } } } })
  accepted(await eraseUnlisted(administrator, { personId: driver.personId }))
  expect(await states()).toEqual(["CANCELLED", "APPROVED", "CANCELLED", "CANCELLED"])
})

it("a deputy leaves events that they have left, and records of theirs that were merged or deleted", async () => {
  const { eventId, organiser } = session
  const earlier = await smallSession("earlier")
  const add = async (at: SmallSession, name: string, phone: string, actor = at.organiser): Promise<string> =>
    accepted(await createParticipant(actor, { ...BLANK_PERSON, eventId: at.eventId, category: "STAFF", name, phone }))
      .id
  const participationId = await add(session, "欧阳松", "13711110001")
  const left = await add(earlier, "欧阳松", "13711110001", administrator)
  expect(await personAt(left)).toBe(await personAt(participationId))
  const third = await smallSession("third")
  const second = await add(third, "欧阳松", "13711110002")
  for (const [at, id] of [
    [earlier, left],
    [third, second],
  ] as const) {
    await published(at)
    accepted(await deleteParticipants(at.organiser, { eventId: at.eventId, ids: [id] }))
  }
  const mistyped = await add(session, "欧阳淞", "13711110003")
  const merged = await personAt(await add(earlier, "欧阳嵩", "13711110005"))
  await db().meeting.update({ where: { id: session.opening }, data: { note: "欧阳嵩 13711110005、欧阳淞" } })
  accepted(await mergePersons(administrator, { keptId: await personAt(participationId), goneIds: [merged] }, NOW))
  accepted(await updateParticipant(administrator, { eventId, id: participationId, patch: { phone: "13711110004" } }))
  await db().meeting.update({ where: { id: third.opening }, data: { note: "原电话 137 1111 0001" } })

  await expectNothingLeft(
    {
      欧阳松: ["AuditEntry", "PlanVersion", "Step"],
      欧阳嵩: ["AuditEntry", "Meeting", "PersonMerge"],
      13711110001: ["AuditEntry"],
      "1111 0001": ["Meeting"],
      13711110002: ["AuditEntry", "Step"],
      13711110004: ["Person"],
      13711110005: ["Meeting"],
    },
    async () => accepted(await erasePerson(administrator, { eventId, participationId })),
  )
  expect(await tablesWith("欧阳淞")).toEqual(expect.arrayContaining(["Meeting", "Person"]))
  accepted(await erasePerson(organiser, { eventId, participationId: mistyped }))
})

it("an organiser's erasure takes a phone out of other people's events, but not a bare name", async () => {
  const { eventId, organiser } = session
  const other = await smallSession("other")
  const added = await createParticipant(organiser, { ...BLANK_PERSON, eventId, name: "高远", phone: "13711110009" })
  await db().meeting.update({ where: { id: other.opening }, data: { note: "志存高远，13711110009" } })
  accepted(await erasePerson(organiser, { eventId, participationId: accepted(added).id }))
  expect(await db().meeting.findUnique({ where: { id: other.opening } })).toMatchObject({ note: "志存高远，***" })
})

it("a repeated request of the API is answered without the person, and does not bring them back", async () => {
  await db().webhook.create({ data: { url: "http://127.0.0.1:9/hook", name: "OA", sealedSecret: "-", createdAt: NOW } })
  const token = await tokenOf(administrator, { writes: true, privateFields: true })
  const send = () => call(token, "POST /people", { name: "司马青", phone: "13711110007" }, { "idempotency-key": "k" })
  const { id: personId } = (await send()).body
  expect(JSON.stringify((await send()).body)).toContain("13711110007")
  await expectNothingLeft({ 司马青: ["AuditEntry"], 13711110007: ["Person"] }, async () =>
    accepted(await eraseUnlisted(administrator, { personId })),
  )
  const again = await send()
  expect([again.status, again.body.id]).toEqual([201, personId])
  expect(JSON.stringify(again.body)).not.toMatch(/司马青|13711110007/)
  expect(await tablesWith("司马青")).toEqual([])
})
