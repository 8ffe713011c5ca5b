import { beforeAll, expect, test, vi } from "vitest"
import { payersFor } from "@/lib/cars/car-accounts/queries/payers"
import { sheetsOf } from "@/lib/cars/car-accounts/queries/sheets"
import { driverTripOf } from "@/lib/cars/car-accounts/rules/driver"
import { boardFor } from "@/lib/cars/cars/queries/board"
import { requestsOfOrigin } from "@/lib/cars/cars/queries/requests"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { saveDistance } from "@/lib/cars/cars/store/places"
import { cancelRequest, changeRequest, makeRequest } from "@/lib/cars/cars/store/requests"
import { tellAboutCars } from "@/lib/cars/cars/store/tell"
import { smallFleet } from "@/lib/cli/demo/parts/cars"
import { membersOn } from "@/lib/core/directory/queries/bodies"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { issueStandingLink, revokeStandingLink } from "@/lib/core/directory/store/standing-links"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { handMessages, stillWaits } from "@/lib/core/notices/queries/by-hand"
import { noticeInput } from "@/lib/core/notices/schema"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { sendNotice } from "@/lib/core/notices/store/send"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { stampOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction, transaction } from "@/lib/platform/db"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { installation } from "@/lib/veterans/queries/dead-on-list"
import { previewRoll } from "@/lib/veterans/queries/import"
import { ownRounds, teamView } from "@/lib/veterans/queries/own"
import { rollPage, roundPage, veteranPage } from "@/lib/veterans/queries/pages"
import { veteransOf } from "@/lib/veterans/queries/roll"
import { waiting } from "@/lib/veterans/queries/waiting"
import { tallyOf } from "@/lib/veterans/rules/lines"
import { arrangeStopInput, roundInput, teamDeed, USUAL_ROUND, veteranPaperInput } from "@/lib/veterans/schema/round"
import { deathInput, rollView, veteranInput } from "@/lib/veterans/schema/veteran"
import { recordDeath, takeBackDeath } from "@/lib/veterans/store/deaths"
import { lookAtHealth, saveHealth, saveHealthReaders } from "@/lib/veterans/store/health"
import { importRoll } from "@/lib/veterans/store/import"
import { printVeteranPaper } from "@/lib/veterans/store/papers"
import { takeDeed } from "@/lib/veterans/store/phone"
import { setUpRoll } from "@/lib/veterans/store/roll"
import { closeRound, deleteRound, keepRounds, reopenRound, saveRound } from "@/lib/veterans/store/rounds"
import { arrangeStop, markStop, shareOutRound } from "@/lib/veterans/store/stops"
import { saveTeam } from "@/lib/veterans/store/teams"
import { addKnownVeterans, saveVeteran } from "@/lib/veterans/store/veterans"
import { deleteWish, finishWish, saveWish } from "@/lib/veterans/store/wishes"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { cardsOfLink, currentCardsOf } from "@/lib/workflows/personal-page/queries"
import { heldAbout } from "@/lib/workflows/privacy/queries/held"
import { eraseUnlisted } from "@/lib/workflows/privacy/store/erase"
import { asOwner, freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { runMigrationPart } from "@/tests/support/releases/migration-part"
import { remindOfTasks } from "@/tests/support/reminders"
import { undoNewest } from "@/tests/support/row-steps"
import { waitingLines } from "@/tests/support/untold"
import { makeUser } from "@/tests/support/users"
import { accepted, codeOf, NOW, published } from "../workflows/publishing/flow"
import { type SmallSession, smallSession } from "../workflows/publishing/session"

freshDatabase()

const HEALTH = "装有心脏起搏器"
const LIST = `云溪县离退休干部花名册
序号,姓 名,性别,出生年月,原职务,家庭住址,联系电话,配偶姓名,家属电话,身体状况,备注
1,赵德厚,男,1938.5,副主任,和平街12号,13900007101,孙玉兰,13800001111,${HEALTH},
2,钱秀英,女,1941年3月,调研员,同上,,,,,
3,李守信,男,,主任,文昌路8号,13900007103,,,,
4,周桂芳,女,,,建设路3号,13900007104,,,,遗属
5,吴长庚,男,,,建设路9号,,,,,2025年3月去世
合计,5人`
const when = { now: NOW, locale: "zh-CN" } as const

let session: SmallSession
let keeper: UserActor
let administrator: UserActor
let leaderId: string

const fileOf = (text: string) => ({ file: { name: "名册.csv", bytes: new TextEncoder().encode(text) }, answers: {} })
const statuses = async (text: string, actor = keeper) =>
  accepted(await previewRoll(actor, fileOf(text), NOW)).tables[0].rows.map(({ status }) => status)
const named = async (name: string) => (await veteransOf(db(), { name }))[0]
const idOf = async (name: string): Promise<string> => (await named(name)).personId
const tally = async (roundId: string, now = NOW) => tallyOf((await roundPage(keeper, roundId, now)).lines)
const causes = async (roundId: string) =>
  Object.fromEntries(
    (await roundPage(keeper, roundId, NOW)).lines.flatMap(({ veteran, why }) => (why ? [[veteran.name, why]] : [])),
  )
const paper = async (input: object) =>
  textInFile(accepted(await printVeteranPaper(keeper, veteranPaperInput.parse(input), when)).bytes)
const dies = async (name: string, more = {}) =>
  accepted(await recordDeath(keeper, deathInput.parse({ personId: await idOf(name), day: "2027-01-04", ...more }), NOW))
/** The requests for cars that stand, by rider. */
const rides = async () =>
  Object.fromEntries(
    (await requestsOfOrigin(db(), "round")).map(({ riders, fromName, at, shape }) => [
      riders[0]?.name,
      `${fromName} ${stampOf(fromMinutes(at), "Asia/Shanghai")} ${shape}`,
    ]),
  )

async function makeRound(kind: "festival" | "checkUp", title: string) {
  const input = roundInput.parse({
    ...USUAL_ROUND[kind],
    repeat: kind === "festival" ? "spring" : "quarter",
    kind,
    title,
    fromDay: "2027-01-11",
    untilDay: "2027-01-11",
    destination: "县医院",
  })
  const { roundId } = accepted(await saveRound(keeper, input, NOW))
  expect(codeOf(await shareOutRound(keeper, { roundId, anew: false }, NOW))).toBe("round_without_teams")
  accepted(await saveTeam(keeper, { roundId, teamId: "", name: "第1组", others: "", leaderIds: [leaderId] }, NOW))
  accepted(await shareOutRound(keeper, { roundId, anew: false }, NOW))
  return { roundId, teamId: (await db().roundTeam.findFirstOrThrow({ where: { roundId } })).id }
}

/** The dispatcher enters three cars and the missing travel times, and gives out the cars. */
async function dispatchAll(): Promise<void> {
  const toId = (await smallFleet("2027-01-05")).get("县人大机关")
  const places = await db().place.findMany({ where: { OR: [{ home: true }, { name: "县医院" }] } })
  const requestIds = (await requestsOfOrigin(db(), "round")).map(({ id }) => id)
  const dispatched = await inTransaction(async (tx) => {
    for (const { id } of places)
      accepted(await saveDistance(tx, administrator, { fromId: id, toId, minutes: 5, kilometres: 2 }))
    return dispatchRequests(tx, administrator, requestIds, NOW)
  })
  expect(accepted(dispatched).unserved).toEqual([])
}

async function linkBy(maker: UserActor) {
  accepted(await revokeStandingLink(administrator, { personId: leaderId }, NOW))
  accepted(await issueStandingLink(maker, { personId: leaderId }, NOW))
  const [{ path }] = await standingLinksFor(keeper, { personId: leaderId })
  return standingLinkByToken(path.slice(3))
}

beforeAll(async () => {
  session = await smallSession()
  keeper = session.organiser
  administrator = await makeUser("administrator", "ADMINISTRATOR")
  leaderId = (await db().participation.findUniqueOrThrow({ where: { id: session.people.周海燕 } })).personId
  await db().person.update({ where: { id: leaderId }, data: { email: "zhou@example.cn" } })
  accepted(await setUpRoll(keeper, { bodyId: "", keeperIds: [] }))
  accepted(await saveHealthReaders(keeper, { userIds: [keeper.id] }, NOW))
  const { digest } = accepted(await previewRoll(keeper, fileOf(LIST), NOW))
  accepted(await importRoll(keeper, { ...fileOf(LIST), digest }, NOW))
})

test("an office's list is read whole without the dead, and neither it nor the export doubles anything", async () => {
  expect((await veteransOf(db())).map(({ name, standing, address }) => `${name} ${standing} ${address}`)).toEqual([
    "赵德厚 veteran 和平街12号",
    "钱秀英 veteran 和平街12号",
    "李守信 veteran 文昌路8号",
    "周桂芳 spouse 建设路3号",
  ])
  expect(await named("赵德厚")).toMatchObject({
    bornOn: "1938-05",
    phone: "13900007101",
    spouse: "孙玉兰",
    household: "家属电话：13800001111",
  })
  expect(await statuses(LIST)).toEqual(["unchanged", "unchanged", "unchanged", "unchanged", "skipped", "skipped"])
  const { bytes } = accepted(
    await printVeteranPaper(keeper, veteranPaperInput.parse({ paper: "roll", format: "xlsx" }), when),
  )
  const again = accepted(await previewRoll(keeper, { file: { name: "名册.xlsx", bytes }, answers: {} }, NOW))
  expect(again.tables[0].rows.map(({ status }) => status)).toEqual(Array(4).fill("unchanged"))
})

test.each([
  ["tabs and a byte order mark", "\ufeff姓名\t住址\r\n李守信\t文昌路8号\r\n", ["unchanged"]],
  ["other columns in another order", "现住址;手机;老干部姓名\n文昌路9号;139 0000 7103;李 守 信", ["update"]],
  ["a blank cell", "姓名,住址\n李守信,", ["unchanged"]],
  ["a blank phone and a blank post", "姓名,原职务,电话\n李守信,,", ["unchanged"]],
  ["names alone", "李守信\n新同志", ["unchanged", "create"]],
  ["a name of the directory, which is asked about", "姓名,住址\n赵四,东关村1号", ["waiting"]],
  ["a death that is not entered", "姓名,备注\n李守信,已故", ["error"]],
  ["a widow whose husband has died", "遗属姓名,已故老干部姓名,去世时间,备注\n新同志,某某,2020.3,丈夫已故", ["create"]],
  ["an address that is too long", `姓名,住址\n李守信,${"路".repeat(121)}`, ["error"]],
])("a list with %s", async (_, text, expected) => {
  expect(await statuses(text)).toEqual(expected)
})

test("health remarks reach only those named for them, and each look is logged", async () => {
  const personId = await idOf("赵德厚")
  expect(codeOf(await lookAtHealth(administrator, { personId }, NOW))).toBe("not_allowed")
  expect(codeOf(await lookAtHealth(session.outsider, { personId }, NOW))).toBe("no_such_roll")
  const look = accepted(await lookAtHealth(keeper, { personId }, NOW))
  expect(look.text).toBe(HEALTH)
  accepted(await saveHealth(keeper, { personId, text: `${HEALTH}，忌磁`, seen: look.seen }, NOW))
  expect(codeOf(await saveHealth(keeper, { personId, text: "", seen: look.seen }, NOW))).toBe("changed_meanwhile")
  accepted(await lookAtHealth(keeper, { personId }, NOW))
  const page = await veteranPage(keeper, personId, NOW)
  expect(page.health.looks).toHaveLength(2)
  const unnamed = accepted(await previewRoll(administrator, fileOf("姓名,健康状况\n赵德厚,糖尿病"), NOW))
  expect(unnamed.tables[0].rows).toMatchObject([{ status: "unchanged", problems: [{ code: "health_not_named" }] }])

  const { roundId, teamId } = await makeRound("festival", "慰问")
  const shown = [
    page,
    await rollPage(keeper, rollView.parse({}), NOW),
    await teamView(await linkBy(keeper), teamId, NOW),
    await heldAbout({ personId, name: "", participations: [] }, "zh-CN", () => ""),
    await paper({ paper: "routes", round: roundId }),
    await paper({ paper: "round", round: roundId, format: "xlsx" }),
    await paper({ paper: "roll", format: "xlsx" }),
  ].map((seen) => JSON.stringify(seen))
  for (const text of shown) expect(text).toContain("和平街12号")
  const audit = JSON.stringify(
    await db().auditEntry.findMany({ select: { before: true, after: true, subjectTitle: true } }),
  )
  expect([...shown, audit].join()).not.toContain("起搏器")
  accepted(await deleteRound(keeper, { roundId }, NOW))
})

test("the cars of a check-up follow a refusal, another day, a move of house, a death and their ways back", async () => {
  const { roundId, teamId } = await makeRound("checkUp", "第一季度体检")
  const asked = await rides()
  expect(Object.keys(asked).sort()).toEqual(["李守信", "赵德厚", "钱秀英"])
  expect(asked.赵德厚).toMatch(/^和平街 2027-01-11 0\d:\d0 RETURN$/)
  const stopped = vi.spyOn(clock, "now").mockReturnValue(NOW)
  accepted(await undoNewest(keeper))
  stopped.mockRestore()
  expect(await rides()).toEqual({})
  expect(await closeRound(keeper, { roundId }, NOW)).toMatchObject({ refusal: { code: "round_missing", count: 3 } })
  accepted(await shareOutRound(keeper, { roundId, anew: false }, NOW))
  await dispatchAll()
  const { lines } = await roundPage(keeper, roundId, NOW)
  expect(lines.map(({ ride }) => `${ride.state} ${ride.cars.map(({ leg }) => leg)}`)).toEqual(
    Array(3).fill("served OUT,BACK"),
  )
  const calls = (await sheetsOf(db(), {})).flatMap((trip) => driverTripOf(trip).calls)
  expect.soft(calls).toContainEqual({ name: "赵德厚", phone: "13900007101", atDoor: true })

  const refusal = { roundId, personId: await idOf("钱秀英"), note: "在外地" }
  accepted(await markStop(keeper, { ...refusal, was: "", result: "declined" }, NOW))
  expect(codeOf(await markStop(keeper, { ...refusal, was: "", result: "visited" }, NOW))).toBe("stop_changed")
  const move = arrangeStopInput.parse({
    roundId,
    teamId,
    personId: await idOf("李守信"),
    day: "2027-01-12",
    time: "08:10",
  })
  accepted(await arrangeStop(keeper, move, NOW))
  accepted(await saveVeteran(keeper, veteranInput.parse({ ...(await named("李守信")), address: "滨河小区2栋" }), NOW))
  await paper({ paper: "routes", round: roundId })
  const his = (await requestsOfOrigin(db(), "round")).find(({ riders }) => riders[0].name === "赵德厚")
  await dies("赵德厚", { spouseName: "孙玉兰" })
  const dead = { refusal: { code: "car_rider_dead", name: "赵德厚" } }
  expect(await inTransaction((tx) => changeRequest(tx, administrator, { requestId: his.id }, NOW))).toMatchObject(dead)
  expect(await inTransaction((tx) => makeRequest(tx, administrator, his, NOW))).toMatchObject(dead)
  const payers = (await payersFor(administrator)).map(({ name }) => name)
  expect.soft([payers.includes("李守信"), payers.includes("赵德厚")]).toEqual([true, false])
  const { plan, changeable } = await boardFor(administrator, "2027-01-11", NOW, "zh-CN")
  const offered = plan.requests.filter(({ id }) => changeable.includes(id)).map(({ riders }) => riders[0].name)
  expect.soft([offered.includes("钱秀英"), offered.includes("赵德厚")]).toEqual([true, false])
  expect(await db().trip.count({ where: { state: "PLANNED" } })).toBe(0)
  const [{ payload }] = await db().outboxMessage.findMany({ where: { kind: "veterans" } })
  expect(payload).toMatchObject({ name: "周海燕", text: expect.stringContaining("赵德厚已去世") })
  expect(await rides()).toEqual({ 李守信: "滨河小区 2027-01-12 08:10 RETURN" })
  expect(await tally(roundId)).toEqual({ roll: 2, visited: 0, arranged: 0, declined: 1, missing: 1 })
  expect(await named("孙玉兰")).toMatchObject({ standing: "spouse", address: "和平街12号", untilDay: null })
  const today = await waiting({
    actor: keeper,
    now: NOW,
    locale: "zh-CN",
    zone: "Asia/Shanghai",
    personId: null,
    events: new Map(),
  })
  expect(today.map(({ code }) => code)).toEqual(["route_stale"])
  expect(await paper({ paper: "routes", round: roundId })).not.toContain("赵德厚")
  expect((await statuses(LIST))[0]).toBe("skipped")

  accepted(await takeBackDeath(keeper, { personId: await idOf("赵德厚") }, NOW))
  expect((await rides()).赵德厚).toBe(asked.赵德厚)
  expect(await db().person.count({ where: { name: "孙玉兰" } })).toBe(0)

  const { id: requestId } = (await requestsOfOrigin(db(), "round")).find(({ riders }) => riders[0].name === "李守信")
  accepted(await inTransaction((tx) => cancelRequest(tx, administrator, { requestId }, NOW)))
  accepted(await keepRounds(NOW))
  expect(await causes(roundId)).toEqual({ 赵德厚: "noCar", 李守信: "noRide" })
  accepted(await arrangeStop(keeper, move, NOW))
  expect(await causes(roundId)).toEqual({ 赵德厚: "noCar", 李守信: "noCar" })
  accepted(await deleteRound(keeper, { roundId }, NOW))
  expect(await rides()).toEqual({})
})

test("a route promises no car to somebody who came early or was not met, and who was not met is shared out again", async () => {
  const { roundId } = await makeRound("checkUp", "补检")
  const results = { 赵德厚: "visited", 钱秀英: "declined", 李守信: "notMet" } as const
  expect(await paper({ paper: "routes", round: roundId })).toContain("待派车")
  for (const [name, result] of Object.entries(results))
    accepted(await markStop(keeper, { roundId, personId: await idOf(name), note: "", was: "", result }, NOW))
  expect.soft(await paper({ paper: "routes", round: roundId })).not.toContain("待派车")
  accepted(await shareOutRound(keeper, { roundId, anew: false }, NOW))
  expect(await causes(roundId)).toEqual({ 李守信: "noCar" })
  accepted(
    await markStop(keeper, { roundId, personId: await idOf("赵德厚"), note: "", was: "visited", result: "" }, NOW),
  )
  accepted(await deleteRound(keeper, { roundId }, NOW))
})

test("a phone's entries count once, a wish is a task of the responsible person, and a closed round keeps its roll", async () => {
  const { roundId, teamId } = await makeRound("festival", "2027年春节慰问")
  const link = await linkBy(session.second)
  expect(await standingLinksFor(session.second, { personId: leaderId })).toMatchObject([{ path: null }])
  expect(await teamView({ ...link, nouns: [] }, teamId, NOW)).toBeNull()
  const personId = await idOf("李守信")
  const send = async (nonce: string, deed: object) =>
    codeOf(await takeDeed(link, teamId, { nonce, at: NOW, deed: teamDeed.parse({ personId, ...deed }) }, NOW))
  const wish = { kind: "wish", text: "李守信希望报纸送到家里" }
  const visit = { kind: "mark", was: "", result: "visited" }
  // A week on is a day off.
  const settings = { ...(await db().officeSettings.findFirst())?.settings, ownDays: { "2027-01-12": false } }
  await db().officeSettings.upsert({ where: { id: "office" }, create: { settings }, update: { settings } })
  expect([await send("a", wish), await send("a", wish), await send("b", visit)]).toEqual(Array(3).fill("accepted"))
  expect((await ownRounds(link, NOW)).wishes).toMatchObject([
    { text: wish.text, owner: { name: "周海燕" }, dueDay: "2027-01-13" },
  ])
  const visiting = { locale: "zh-CN", now: NOW } as const
  const current = (await cardsOfLink(link, visiting)).filter(({ isCurrent }) => isCurrent)
  expect([current.length, await currentCardsOf(link, visiting)]).toEqual([2, current])
  const dayAfterwards = new Date("2027-01-12T02:00:00Z")
  expect(await tally(roundId, dayAfterwards)).toMatchObject({ roll: 4, visited: 1, missing: 3 })
  expect(codeOf(await closeRound(keeper, { roundId }, dayAfterwards))).toBe("round_missing")
  expect(await closeRound(keeper, { roundId }, NOW)).toMatchObject({ refusal: { code: "round_missing", count: 3 } })

  for (const name of ["赵德厚", "钱秀英", "周桂芳"])
    accepted(
      await markStop(keeper, { roundId, personId: await idOf(name), note: "", was: "", result: "declined" }, NOW),
    )
  accepted(await closeRound(keeper, { roundId }, NOW))
  expect(await send("c", { ...visit, was: "visited", result: "" })).toBe("round_closed")
  accepted(await saveVeteran(keeper, veteranInput.parse({ name: "新同志", sex: "" }), NOW))
  expect(await tally(roundId)).toEqual({ roll: 4, visited: 1, arranged: 0, declined: 3, missing: 0 })
  accepted(await reopenRound(keeper, { roundId }, NOW))
  expect(await tally(roundId)).toMatchObject({ roll: 5, missing: 1 })
  expect((await ownRounds(link, NOW)).wishes).toHaveLength(1)
  accepted(await keepRounds(new Date("2027-12-30T02:00:00Z")))
  const next = await db().round.findMany({ where: { id: { not: roundId } }, include: { teams: true } })
  expect(next).toMatchObject([{ title: "2028年春节慰问", fromDay: "2027-12-31", teams: [{ leaderId }] }])

  // The message about his car has put him on the list of the office.
  expect(await db().participation.count({ where: { eventId: OFFICE_ID, personId } })).toBe(1)
  accepted(await eraseUnlisted(administrator, { personId }))
  const left = [
    await db().task.findMany(),
    await db().auditEntry.findMany({ select: { before: true, after: true, subjectTitle: true } }),
  ]
  expect(JSON.stringify(left)).not.toContain("李守信")
})

test("the upgrade makes a finished task of an unrecorded visit the note of its stop, and keeps an open one", async () => {
  const { roundId } = await makeRound("festival", "中秋慰问")
  const [personId, otherId] = [await idOf("周桂芳"), await idOf("新同志")]
  const task = { roundId, personId, ownerIds: [leaderId], dueDay: "2027-01-11" }
  accepted(await saveWish(keeper, { ...task, wishId: "finished", text: "完成“中秋慰问”：周桂芳" }, NOW))
  accepted(await saveWish(keeper, { ...task, wishId: "open", personId: otherId, text: "完成“中秋慰问”：新同志" }, NOW))
  accepted(await saveWish(keeper, { ...task, wishId: "own", text: "希望检修水管" }, NOW))
  const night = new Date("2027-01-11T17:00:00Z")
  accepted(await finishWish(keeper, { wishId: "finished", done: true, result: "本人去外地，未见到" }, night))
  accepted(await finishWish(keeper, { wishId: "own", done: true, result: "已修好" }, night))
  await asOwner(`ALTER TABLE "VeteranWish" ADD "leftOver" boolean NOT NULL DEFAULT false;
    UPDATE "VeteranWish" SET "leftOver" = true WHERE id IN ('finished', 'open')`)
  const noted = () => Promise.all([db().apiChange.findMany({ orderBy: { id: "asc" } }), db().outboxMessage.count()])
  const before = await noted()
  await runMigrationPart("0148_mails_visits_warnings", "-- Visits")
  expect(await noted()).toEqual(before)
  const { lines, wishes } = await roundPage(keeper, roundId, NOW)
  expect(lines.find(({ stop }) => stop.personId === personId).stop).toMatchObject({
    result: "",
    note: "2027-01-12 完成“中秋慰问”：周桂芳 本人去外地，未见到",
    resultBy: keeper.name,
  })
  expect(wishes.map(({ id }) => id)).toEqual(["open", "own"])
  accepted(await deleteWish(keeper, { wishId: "open" }, NOW))
  expect(await db().task.count({ where: { title: { startsWith: "完成“中秋慰问”" } } })).toBe(0)
  accepted(await deleteRound(keeper, { roundId }, NOW))
})

test("a team's leader is still to be told of a death when the visit is weeks away", async () => {
  const { roundId, teamId } = await makeRound("festival", "二月慰问")
  const personId = await idOf("周桂芳")
  accepted(await arrangeStop(keeper, arrangeStopInput.parse({ roundId, teamId, personId, day: "2027-02-22" }), NOW))
  await db().person.update({ where: { id: leaderId }, data: { email: "" } })
  const rounds = async () => (await veteranPage(keeper, personId, NOW))?.stops.map(({ round }) => round.title)
  expect(await rounds()).toContain("二月慰问")
  await dies("周桂芳")
  expect.soft(await rounds()).not.toContain("二月慰问")
  const untold = async (time: string) =>
    (await handMessages(db(), stillWaits(new Date(time)), new Date(time))).filter(({ kind }) => kind === "veterans")
  expect.soft(await untold("2027-02-22T08:00+08:00")).toHaveLength(1)
  expect(await untold("2027-02-23T08:00+08:00")).toEqual([])
  const [death] = await untold("2027-02-22T08:00+08:00")
  accepted(await takeBackDeath(keeper, { personId }, NOW))
  expect.soft((await untold("2027-02-22T08:00+08:00")).map(({ key }) => key === death.key)).toEqual([false])
  accepted(await deleteRound(keeper, { roundId }, NOW))
})

test("a death stops the messages that wait, new notices and name cards, until it is taken back", async () => {
  const { eventId, people, opening } = session
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: people.李龚 } })
  accepted(await addKnownVeterans(keeper, { personIds: [personId] }, NOW))
  const committee = await db().body.create({
    data: { name: "常委会", kind: "standing", members: { create: { personId } } },
  })
  await db().person.update({ where: { id: leaderId }, data: { email: "" } })
  await db().outboxMessage.deleteMany()
  await published(session)
  const notice = noticeInput.parse({ eventId, title: "通知", body: "正文", audience: { everybody: true } })
  const reached = async (): Promise<string[]> => {
    const addresses: string[] = []
    const send = async ({ to }: { to: string }) => ({ sent: addresses.push(to) > 0 })
    await drainOutbox(() => NOW, { send, close: () => undefined })
    return addresses
  }
  const cards = async () => {
    const input = documentInput.parse({ kind: "name-cards", meeting: opening, format: "xlsx" })
    return (await textInFile(accepted(await printDocument(keeper, eventId, input, when)).bytes)).replace(/\s/g, "")
  }
  const { email } = await db().person.findUniqueOrThrow({ where: { id: personId } })

  await dies("李龚")
  expect(accepted(await sendNotice(keeper, notice, NOW))).toMatchObject({ recipients: 4, mails: 1 })
  const addresses = await reached()
  expect([addresses.length, addresses.includes(email)]).toEqual([2, false])
  expect(await db().outboxMessage.count({ where: { lastError: "died" } })).toBe(1)
  expect(await cards()).not.toContain("李龚")
  expect(await membersOn(administrator, committee.id, "2027-01-04")).toEqual([])
  expect(await installation(db(), { event: { id: eventId } })).toEqual([{ id: people.李龚, name: "李龚" }])

  accepted(await takeBackDeath(keeper, { personId }, NOW))
  accepted(await sendNotice(keeper, notice, NOW))
  expect(await reached()).toContain(email)
  expect(await cards()).toContain("李龚")
  expect(await membersOn(administrator, committee.id, "2027-06-01")).toHaveLength(1)
})

test("somebody who is on the office's list as a car's rider can own a wish", async () => {
  const rider = await db().person.create({ data: { name: "乘车人" } })
  await transaction((tx) => tellAboutCars(tx, { personIds: [rider.id], lines: () => ["已派车"] }, NOW))
  const place = () =>
    db().participation.findFirstOrThrow({
      where: { eventId: OFFICE_ID, personId: rider.id },
      select: { category: true, ownedTasks: { select: { title: true } } },
    })
  expect(await place()).toEqual({ category: "INVITED", ownedTasks: [] })
  const wish = { wishId: "of-a-rider", roundId: "", ownerIds: [rider.id], text: "换灯泡", dueDay: "2027-01-20" }
  accepted(await saveWish(administrator, { ...wish, personId: await idOf("周桂芳") }, NOW))
  expect(await place()).toEqual({ category: "STAFF", ownedTasks: [{ title: "换灯泡" }] })
  await remindOfTasks(NOW)
  const told = (await waitingLines(NOW)).filter(({ kind }) => kind === "task")
  expect(told.find(({ personId }) => personId === rider.id)?.words).toMatchObject({
    topic: "机关工作",
    lines: [{ text: expect.stringContaining("换灯泡 · 老干部工作：周桂芳") }],
  })
})
