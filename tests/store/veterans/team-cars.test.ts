// @module-tag long
import { expect, test } from "vitest"
import { expectedCharge } from "@/app/(office)/cars/_board/prices"
import { sheetsOf } from "@/lib/cars/car-accounts/queries/sheets"
import { driverTripOf } from "@/lib/cars/car-accounts/rules/driver"
import { routeOf } from "@/lib/cars/car-accounts/rules/phone"
import { stopWords } from "@/lib/cars/car-accounts/templates/slips"
import { planOfDay } from "@/lib/cars/cars/queries/plan"
import { requestsOfOrigin } from "@/lib/cars/cars/queries/requests"
import { tripArrangements } from "@/lib/cars/cars/rules/arrangements"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { removePlace } from "@/lib/cars/cars/store/keep-fleet"
import { placeNamed, saveDistance } from "@/lib/cars/cars/store/places"
import { cancelRequest } from "@/lib/cars/cars/store/requests"
import { smallFleet } from "@/lib/cli/demo/parts/cars"
import { fromMinutes } from "@/lib/kernel/interval"
import { accept } from "@/lib/kernel/outcome"
import { stampOf, timeOf } from "@/lib/kernel/zoned"
import { db, inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { previewRoll } from "@/lib/veterans/queries/import"
import { roundPageData } from "@/lib/veterans/queries/round"
import { TEAM_ORIGIN } from "@/lib/veterans/queries/team-cars"
import { cardsOf, teamsWithStaleRoute } from "@/lib/veterans/rules/cards"
import { arrangeStopInput, roundInput, USUAL_ROUND, veteranPaperInput } from "@/lib/veterans/schema/round"
import { importRoll } from "@/lib/veterans/store/import"
import { printVeteranPaper } from "@/lib/veterans/store/papers"
import { setUpRoll } from "@/lib/veterans/store/roll"
import { deleteRound, keepRounds, saveRound } from "@/lib/veterans/store/rounds"
import { arrangeStop, markStop, shareOutRound } from "@/lib/veterans/store/stops"
import { saveTeam } from "@/lib/veterans/store/teams"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { undoNewest } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"
import { accepted, codeOf, NOW } from "../workflows/publishing/flow"

freshDatabase({ forEachTest: true })

const ZONE = "Asia/Shanghai"
const LIST = "姓名,住址\n赵德厚,和平街12号\n孙玉兰,和平街12号\n李守信,和平街20号\n周桂芳,北京市海淀区学院路8号"
const asked = async () =>
  (await requestsOfOrigin(db(), TEAM_ORIGIN))
    .filter(({ state }) => state !== "RETURNED")
    .map(({ at, backAt, shape, toName, riders, groupCount }) => {
      const hours = `${stampOf(fromMinutes(at), ZONE)}–${timeOf(fromMinutes(backAt), ZONE)}`
      return `${hours} ${shape} ${toName} ${riders[0].name}+${groupCount}`
    })

async function roundOf(roll: string) {
  const keeper = await makeUser("guanli", "ADMINISTRATOR")
  const baseId = (await smallFleet("2027-01-05")).get("县人大机关")
  accepted(await setUpRoll(keeper, { bodyId: "", keeperIds: [] }))
  const list = { file: { name: "名册.csv", bytes: new TextEncoder().encode(roll) }, answers: {} }
  accepted(await importRoll(keeper, { ...list, digest: accepted(await previewRoll(keeper, list, NOW)).digest }, NOW))
  const days = { fromDay: "2027-01-11", untilDay: "2027-01-11" }
  const round = roundInput.parse({ ...USUAL_ROUND.festival, ...days, kind: "festival", title: "春节慰问" })
  const { roundId } = accepted(await saveRound(keeper, round, NOW))
  const leader = await db().person.create({ data: { name: "周海燕", keptFor: "" } })
  const team = { roundId, name: "第1组", others: "王 芳、李明 苏波", leaderIds: [leader.id] }
  accepted(await saveTeam(keeper, { ...team, teamId: "", byCar: true }, NOW))
  const { id: teamId } = await db().roundTeam.findFirstOrThrow()
  return { keeper, baseId, roundId, team, teamId }
}

test("a team's day has one car that waits, which follows the plan and its undo, and stands on the route", async () => {
  const { keeper, baseId, roundId, team, teamId } = await roundOf(LIST)
  accepted(await shareOutRound(keeper, { roundId, anew: false }, NOW))
  const whole = ["2027-01-11 09:00–09:40 WAIT 和平街 周海燕+3"]
  expect(await asked()).toEqual(whole)

  const { id: personId } = await db().person.findFirstOrThrow({ where: { name: "赵德厚" } })
  accepted(await arrangeStop(keeper, arrangeStopInput.parse({ roundId, personId, teamId, day: "2027-01-12" }), NOW))
  expect(await asked()).toEqual([11, 12].map((day) => `2027-01-${day} 09:00–09:20 WAIT 和平街 周海燕+3`))
  accepted(await undoNewest(keeper))
  expect(await asked()).toEqual(whole)

  const route = async () => {
    const input = veteranPaperInput.parse({ paper: "routes", round: roundId })
    const { bytes } = accepted(await printVeteranPaper(keeper, input, { now: NOW, locale: "zh-CN" }))
    return (await textInFile(bytes)).replace(/\s/g, "")
  }
  expect(await route()).toMatch(/2户3人.*尚未派车/)
  const [{ id: requestId, toId }] = await requestsOfOrigin(db(), TEAM_ORIGIN)
  const dispatched = await inTransaction(async (tx) => {
    accepted(await saveDistance(tx, keeper, { fromId: baseId, toId, minutes: 10, kilometres: 4 }))
    return dispatchRequests(tx, keeper, [requestId], NOW)
  })
  expect(accepted(dispatched).unserved).toEqual([])
  const { facts, lines } = await roundPageData(db(), roundId, NOW)
  expect(teamsWithStaleRoute(facts, lines)).toHaveLength(1)
  const [{ teamCar }] = cardsOf(facts, lines, teamId)
  expect(await route()).toContain(teamCar.driver + teamCar.phone)

  accepted(await inTransaction((tx) => cancelRequest(tx, keeper, { requestId, reason: "请步行" }, NOW)))
  accepted(await keepRounds(NOW))
  expect(await asked()).toEqual([])
  accepted(await saveTeam(keeper, { ...team, teamId }, NOW))
  expect(await asked()).toEqual([])
  accepted(await saveTeam(keeper, { ...team, teamId, byCar: true }, NOW))
  expect(await asked()).toEqual(whole)
  for (const { veteran } of lines.filter(({ number }) => number > 0))
    accepted(await markStop(keeper, { roundId, personId: veteran.personId, note: "", was: "", result: "visited" }, NOW))
  const early = await roundPageData(db(), roundId, NOW)
  expect([await asked(), cardsOf(early.facts, early.lines, teamId)[0].teamCar]).toEqual([[], undefined])
  for (const { veteran } of lines.filter(({ number }) => number > 0))
    accepted(await markStop(keeper, { roundId, personId: veteran.personId, note: "", was: "visited", result: "" }, NOW))
  expect(await asked()).toEqual(whole)
  accepted(await deleteRound(keeper, { roundId }, NOW))
  expect(await asked()).toEqual([])
})

test("the car goes with its team through all areas, and returns from the last", async () => {
  const { keeper, baseId, roundId, teamId } = await roundOf(
    "姓名,住址\n赵德厚,和平街12号\n孙玉兰,文昌街3号\n李守信,建设街20号",
  )
  const ids = await inTransaction(async (tx) => {
    const made: string[] = []
    for (const [name, minutes] of Object.entries({ 和平街: 10, 文昌街: 20, 建设街: 40 })) {
      const { placeId: toId } = accepted(await placeNamed(tx, keeper, name, { home: true }))
      accepted(await saveDistance(tx, keeper, { fromId: baseId, toId, minutes, kilometres: minutes / 2 }))
      made.push(toId)
    }
    return accept(made)
  })
  for (const name of ["赵德厚", "孙玉兰", "李守信"]) {
    const { id: personId } = await db().person.findFirstOrThrow({ where: { name } })
    accepted(await arrangeStop(keeper, arrangeStopInput.parse({ roundId, personId, teamId, day: "2027-01-11" }), NOW))
  }
  const [{ id }] = await requestsOfOrigin(db(), TEAM_ORIGIN)
  expect(accepted(await inTransaction((tx) => dispatchRequests(tx, keeper, [id], NOW))).unserved).toEqual([])
  const [trip, ...others] = await sheetsOf(db(), {})
  const clock = (minute: number) => timeOf(fromMinutes(minute), ZONE)
  expect(others).toEqual([])
  expect(trip.stops.map(({ at, place }) => `${clock(at)} ${place}`)).toEqual([
    "08:20 县人大机关",
    "09:00 建设街",
    "11:20 文昌街",
    "11:40 县人大机关",
  ])
  expect([clock(trip.to), trip.plannedMetres]).toEqual(["11:40", 70_000])
  // Of the 140 minutes between the first call and the way back, the car drives 50 and 30.
  expect([trip.waitingMinutes, trip.rides[0].waitingMinutes]).toEqual([60, 60])
  const wording = { t: wordsFor("zh-CN", "carAccounts"), zone: ZONE, locale: "zh-CN", officeName: "" } as const
  expect(stopWords(trip, trip.stops[1], wording).needs).toBe("车辆随行，再到和平街 → 文昌街")
  expect(routeOf(driverTripOf(trip))).toBe("县人大机关 → 建设街 → 和平街 → 文昌街 → 县人大机关")
  const plan = await planOfDay(db(), "2027-01-11", NOW)
  const prices = [{ id: "", validFrom: "2027-01-01", kind: "", hired: false, tripFen: 0, kmFen: 0, waitFen: 1500 }]
  expect(expectedCharge(plan, prices, "2027-01-11", plan.trips, id)).toBe(1500)
  expect(JSON.stringify([...tripArrangements(plan, plan.trips)])).toContain("09:00 建设街 → 和平街 → 11:20 文昌街")
  expect(codeOf(await removePlace(keeper, { placeId: accepted(ids)[0] }))).toBe("place_in_use")
})
