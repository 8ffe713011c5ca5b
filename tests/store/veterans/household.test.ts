// @module-tag long
import { beforeAll, expect, test } from "vitest"
import { servedRequests } from "@/lib/cars/cars/queries/requests"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { saveDistance } from "@/lib/cars/cars/store/places"
import { makeRequest } from "@/lib/cars/cars/store/requests"
import { smallFleet } from "@/lib/cli/demo/parts/cars"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { db, inTransaction } from "@/lib/platform/db"
import { rollPage, veteranPage } from "@/lib/veterans/queries/pages"
import { veteransOf } from "@/lib/veterans/queries/roll"
import { arrangeStopInput, roundInput, USUAL_ROUND } from "@/lib/veterans/schema/round"
import { deathInput, veteranInput } from "@/lib/veterans/schema/veteran"
import { recordDeath } from "@/lib/veterans/store/deaths"
import { setUpRoll } from "@/lib/veterans/store/roll"
import { saveRound } from "@/lib/veterans/store/rounds"
import { arrangeStop } from "@/lib/veterans/store/stops"
import { saveTeam } from "@/lib/veterans/store/teams"
import { saveVeteran } from "@/lib/veterans/store/veterans"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { accepted } from "../workflows/publishing/flow"

freshDatabase()

const NOW = new Date("2027-01-10T15:00+08:00")
let keeper: UserActor
let leaderId: string
let placeIds: string[]
beforeAll(async () => {
  keeper = await makeUser("管理员", "ADMINISTRATOR")
  accepted(await setUpRoll(keeper, { bodyId: "", keeperIds: [] }))
  placeIds = [...(await smallFleet("2027-01-05")).values()]
  leaderId = (await db().person.create({ data: { name: "周海燕" } })).id
  await db().body.create({ data: { name: "机关", kind: "staff", members: { create: { personId: leaderId } } } })
  await db().person.updateMany({ data: { email: "office@example.cn" } })
})

async function enter(name: string, address: string): Promise<string> {
  accepted(await saveVeteran(keeper, veteranInput.parse({ name, address }), NOW))
  return (await veteransOf(db(), { name }))[0].personId
}

/** A round of one day, with a stop at 09:00 for each of these people. */
async function round(kind: "festival" | "checkUp", title: string, day: string, personIds: string[]): Promise<void> {
  const input = roundInput.parse({
    ...USUAL_ROUND[kind],
    kind,
    title,
    fromDay: day,
    untilDay: day,
    destination: "县医院",
  })
  const { roundId } = accepted(await saveRound(keeper, input, NOW))
  accepted(await saveTeam(keeper, { roundId, teamId: "", name: "第1组", others: "", leaderIds: [leaderId] }, NOW))
  const { id: teamId } = await db().roundTeam.findFirstOrThrow({ where: { roundId } })
  for (const personId of personIds)
    accepted(await arrangeStop(keeper, arrangeStopInput.parse({ roundId, teamId, personId, day, time: "09:00" }), NOW))
}

const requestsOf = (personId: string) =>
  servedRequests(db(), { riders: { some: { personId } }, state: { not: "CANCELLED" } })

/** Gives out the cars of these people, and forgets the messages so far. Returns the driver who fetches the first. */
async function dispatch(personIds: string[]): Promise<string> {
  const requests = (await Promise.all(personIds.map(requestsOf))).flat()
  const places = await db().place.findMany({ where: { OR: [{ home: true }, { name: "县医院" }] } })
  const ids = requests.map(({ id }) => id)
  const done = await inTransaction(async (tx) => {
    for (const { id: fromId } of places)
      accepted(await saveDistance(tx, keeper, { fromId, toId: placeIds[0], minutes: 5, kilometres: 2 }))
    return dispatchRequests(tx, keeper, ids, NOW)
  })
  expect(accepted(done).unserved).toEqual([])
  await db().outboxMessage.deleteMany()
  return (await requestsOf(personIds[0]))[0].rides[0].driverName
}

const toldTo = async (name: string): Promise<string> =>
  JSON.stringify(
    await db().outboxMessage.findMany({
      where: { payload: { path: ["name"], equals: name } },
      select: { payload: true },
    }),
  )
const plannedDays = async (personId: string): Promise<string[]> =>
  (await db().roundStop.findMany({ where: { personId, day: { not: "" } } })).map(({ day }) => day)
const dies = async (personId: string, more = {}) =>
  accepted(await recordDeath(keeper, deathInput.parse({ personId, day: "2027-01-10", ...more }), NOW))

test("unless somebody says otherwise, nobody calls at the house in the week after a death", async () => {
  const him = await enter("赵德厚", "和平街12号")
  const her = await enter("孙玉兰", "和平街 12 号")
  const neighbour = await enter("李守信", "和平街14号")
  await round("checkUp", "体检", "2027-01-11", [her, neighbour])
  await round("festival", "春节慰问", "2027-02-01", [her])
  const at = toMinutes(new Date("2027-01-12T09:00+08:00"))
  const outing = { originKind: "form", fromId: placeIds[0], toId: placeIds[1], at, riderIds: [her, neighbour] }
  accepted(await inTransaction((tx) => makeRequest(tx, keeper, outing, NOW)))
  const driver = await dispatch([her])
  const asked = (await veteranPage(keeper, him, NOW))?.household
  await dies(him)
  expect([await plannedDays(her), await plannedDays(neighbour)]).toEqual([["2027-02-01"], ["2027-01-11"]])
  expect([(await requestsOf(her)).length, (await requestsOf(neighbour)).length]).toEqual([0, 2])
  expect(asked).toMatchObject([
    { name: "孙玉兰", day: "2027-01-11", goesAhead: false },
    { name: "孙玉兰", day: "2027-01-12", goesAhead: false },
    { name: "孙玉兰", day: "2027-02-01", goesAhead: true },
  ])
  expect(await toldTo(driver)).toMatch(/孙玉兰[^"]*暂缓/)
  expect(await toldTo("周海燕")).toMatch(/孙玉兰1月11日[^"]*暂缓/)
})

test("an appointment that is to go ahead keeps its car, and its driver and its team are told so", async () => {
  const him = await enter("吴长庚", "建设路9号")
  const her = await enter("周桂芳", "建设路9号")
  await round("checkUp", "复查", "2027-01-13", [her, him])
  const driver = await dispatch([her, him])
  const ids = (await veteranPage(keeper, him, NOW))?.household.map(({ id }) => id)
  await dies(him, { asked: ids, goAhead: ids })
  expect([await requestsOf(him), await requestsOf(her)]).toMatchObject([[], [{ served: true }]])
  for (const name of [driver, "周海燕"]) expect(await toldTo(name)).toMatch(/吴长庚已去世，周桂芳1月13日[^"]*照常/)
})

test.each([
  ["at another address is not entered again", "韩淑贞", "冯立本", {}, 1],
  ["who is married to somebody else is a namesake", "魏月娥", "沈国梁", { spouse: "另一人" }, 2],
  ["who has another phone is a namesake", "蒋凤仙", "陶振邦", { phone: "13900007302" }, 2],
])("at a death, somebody of the widow's name on the roll %s", async (_, name, husband, details, count) => {
  const personId = await enter(husband, `${husband}巷1号`)
  accepted(await saveVeteran(keeper, veteranInput.parse({ name, address: `${name}养老院`, ...details }), NOW))
  const death = deathInput.parse({ personId, day: "2027-01-09", spouseName: name, spousePhone: "13900007301" })
  accepted(await recordDeath(keeper, death, NOW))
  expect(await veteransOf(db(), { name })).toHaveLength(count)
})

test("the pages drop a spouse who has died, and still say whose widow somebody is", async () => {
  const add = async (details: object) => accepted(await saveVeteran(keeper, veteranInput.parse(details), NOW))
  await add({ name: "严守义", spouse: "孔秀珍", address: "城西新村5号" })
  await add({ name: "孔秀珍", spouse: "严守义", address: "城西新村5号" })
  await add({ name: "柳婉贞", spouse: "钟德厚", standing: "spouse" })
  const shown = async (name: string) => {
    const row = (await rollPage(keeper, { former: "", retirement: "" }, NOW)).rows.find((one) => one.name === name)
    return [row.spouse, (await veteranPage(keeper, row.personId, NOW)).listed?.spouse]
  }
  expect.soft(await shown("孔秀珍")).toEqual(["严守义", "严守义"])
  const [{ personId }] = await veteransOf(db(), { name: "严守义" })
  accepted(await recordDeath(keeper, deathInput.parse({ personId, day: "2027-01-09" }), NOW))
  expect(await shown("孔秀珍")).toEqual(["", ""])
  expect(await shown("柳婉贞")).toEqual(["钟德厚", "钟德厚"])
})
