// @module-tag long
import { beforeAll, expect, test, vi } from "vitest"
import { servedRequests } from "@/lib/cars/cars/queries/requests"
import { carRuleInput } from "@/lib/cars/cars/schema/fleet"
import { approveRequest } from "@/lib/cars/cars/store/ask"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { saveCarRule } from "@/lib/cars/cars/store/keep-fleet"
import { makeRequest } from "@/lib/cars/cars/store/requests"
import { smallFleet } from "@/lib/cli/demo/parts/cars"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { THE_PROGRAM, type UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { previewRoll } from "@/lib/veterans/queries/import"
import { veteransOf } from "@/lib/veterans/queries/roll"
import { arrangeStopInput, roundInput, USUAL_ROUND } from "@/lib/veterans/schema/round"
import { deathInput, veteranInput } from "@/lib/veterans/schema/veteran"
import { recordDeath, takeBackDeath } from "@/lib/veterans/store/deaths"
import { lookAtHealth, saveHealth, saveHealthReaders } from "@/lib/veterans/store/health"
import { importRoll } from "@/lib/veterans/store/import"
import { setUpRoll } from "@/lib/veterans/store/roll"
import { closeRound, deleteRound, reopenRound, saveRound } from "@/lib/veterans/store/rounds"
import { arrangeStop, markStop, pickPeople, shareOutRound } from "@/lib/veterans/store/stops"
import { deleteTeam, saveTeam } from "@/lib/veterans/store/teams"
import { addKnownVeterans, deleteVeteran, saveVeteran, setOnRoll } from "@/lib/veterans/store/veterans"
import { changeWay } from "@/lib/veterans/store/ways"
import { deleteWish, finishWish, saveWish } from "@/lib/veterans/store/wishes"
import { editPlanAs } from "@/lib/workflows/editing/store/edit-plan"
import { eraseUnlisted } from "@/lib/workflows/privacy/store/erase"
import { officeHistoryFor, rowStepsFor } from "@/lib/workflows/undo/queries/list"
import { freshDatabase } from "@/tests/support/database"
import { expectWayBack, newestStep, notedRows, turnStep, undoNewest } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"
import { accepted, codeOf } from "../workflows/publishing/flow"

freshDatabase()

const NOW = new Date("2027-01-10T15:00+08:00")
const DAY = "2027-01-11"
let keeper: UserActor
let leaderId: string
let placeIds: string[]
beforeAll(async () => {
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  keeper = await makeUser("管理员", "ADMINISTRATOR")
  accepted(await setUpRoll(keeper, { bodyId: "", keeperIds: [] }))
  placeIds = [...(await smallFleet("2027-01-05")).values()]
  leaderId = (await db().person.create({ data: { name: "周海燕" } })).id
  await db().person.updateMany({ data: { email: "office@example.cn" } })
  return () => vi.restoreAllMocks()
})

const named = async (name: string) => (await veteransOf(db(), { name }))[0]
const idOf = async (name: string): Promise<string> => (await named(name)).personId
const enter = async (name: string, address: string) =>
  saveVeteran(keeper, veteranInput.parse({ ...(await named(name)), name, address }), NOW)
const dies = async (name: string, more = {}) =>
  recordDeath(keeper, deathInput.parse({ personId: await idOf(name), day: "2027-01-10", ...more }), NOW)
const stepOf = async (change: Promise<{ ok: boolean }>) => {
  expect(await change).toMatchObject({ ok: true })
  return newestStep()
}
const allSteps = async (): Promise<string> =>
  JSON.stringify(await db().step.findMany({ select: { words: true, data: true } }))

/** A round of picked people on one day, known by its title. */
function roundCalled(title: string, kind: "festival" | "checkUp") {
  const row = () => db().round.findFirst({ where: { title }, include: { teams: true }, orderBy: { id: "asc" } })
  const one = async () => ({ roundId: (await row()).id })
  const team = async () => ({ ...(await one()), teamId: (await row()).teams[0]?.id ?? "" })
  const save = async (more = {}) => {
    const { id: roundId, revision } = (await row()) ?? {}
    const usual = {
      ...USUAL_ROUND[kind],
      kind,
      title,
      scope: "picked",
      fromDay: DAY,
      untilDay: DAY,
      destination: "县人民医院",
    }
    return saveRound(keeper, roundInput.parse({ ...usual, roundId, revision, ...more }), NOW)
  }
  const lead = async (name = "第1组") =>
    saveTeam(keeper, { ...(await team()), name, others: "", leaderIds: [leaderId] }, NOW)
  const pick = async (...names: string[]) =>
    pickPeople(keeper, { ...(await one()), personIds: await Promise.all(names.map(idOf)) }, NOW)
  const share = async () => shareOutRound(keeper, { ...(await one()), anew: false }, NOW)
  const arrange = async (name: string, time: string) =>
    arrangeStop(keeper, arrangeStopInput.parse({ ...(await team()), personId: await idOf(name), day: DAY, time }), NOW)
  const mark = async (name: string) =>
    markStop(keeper, { ...(await one()), personId: await idOf(name), result: "declined", was: "", note: "" }, NOW)
  const plan = async (...names: string[]) => {
    for (const change of [save, lead, () => pick(...names), share]) accepted(await change())
  }
  return { one, team, save, lead, pick, share, arrange, mark, plan }
}

const liveRides = () => servedRequests(db(), { state: { not: "CANCELLED" } })

/** The cars of check-ups are asked for anew, so they are compared by what they want. Their places stay, and so does the office's list. */
async function roll(): Promise<unknown> {
  const { CarRequest, CarRider, Place, Participation, Event, ...rows } = await notedRows(["asked"])
  return {
    rows,
    rides: (await liveRides()).map(({ riderIds, at, fromName }) => `${riderIds} ${at} ${fromName}`).sort(),
  }
}

test("each change of the roll, a round and a wish is one step that goes back and forth, and the cars follow", async () => {
  const { one, team, save, lead, pick, share, arrange, mark } = roundCalled("体检", "checkUp")
  const known = await db().person.create({ data: { name: "李守信" } })
  const imported = async () => {
    const input = { file: { name: "名册.csv", bytes: Buffer.from("姓名,住址\n赵新,文昌路2号\n") }, answers: {} }
    return importRoll(keeper, { ...input, digest: accepted(await previewRoll(keeper, input, NOW)).digest }, NOW)
  }
  const way = async (change: "longer" | "ownWay" | "byCar", time = "") =>
    changeWay(keeper, { ...(await one()), personId: await idOf("赵新"), day: DAY, change, time }, NOW)
  const wish = async (text: string) =>
    saveWish(
      keeper,
      { wishId: "wish-1", personId: await idOf("赵新"), roundId: "", text, ownerIds: [leaderId], dueDay: "2027-01-20" },
      NOW,
    )
  await expectWayBack(
    keeper,
    [
      () => enter("钱秀英", "建设路3号"),
      imported,
      () => addKnownVeterans(keeper, { personIds: [known.id] }, NOW),
      () => setOnRoll(keeper, { personId: known.id, onRoll: false }, NOW),
      () => deleteVeteran(keeper, { personId: known.id }, NOW),
      save,
      lead,
      () => lead("城东组"),
      () => pick("钱秀英", "赵新"),
      share,
      () => arrange("赵新", "08:10"),
      () => enter("钱秀英", "新华路5号"),
      () => save({ stopMinutes: 45 }),
      () => mark("钱秀英"),
      () => way("longer", "11:00"),
      () => way("ownWay"),
      () => way("byCar"),
      () => wish("送报"),
      () => wish("送报和杂志"),
      () => finishWish(keeper, { wishId: "wish-1", done: true, result: "已送" }, NOW),
      () => deleteWish(keeper, { wishId: "wish-1" }, NOW),
      () => dies("赵新", { spouseName: "孙梅" }),
      () => dies("赵新", { day: "2027-01-09" }),
      async () => takeBackDeath(keeper, { personId: await idOf("赵新") }, NOW),
      async () => deleteTeam(keeper, await team(), NOW),
      lead,
      share,
      () => mark("赵新"),
      async () => closeRound(keeper, await one(), NOW),
      async () => reopenRound(keeper, await one(), NOW),
      async () => deleteRound(keeper, await one(), NOW),
    ],
    roll,
  )
})

test("undoing a death brings back memberships, the household's stops and rides with their car, and tells team and driver", async () => {
  for (const name of ["赵德厚", "孙玉兰"]) accepted(await enter(name, "和平街12号"))
  const riderIds = [await idOf("赵德厚"), await idOf("孙玉兰")]
  await db().body.create({ data: { name: "关工委", kind: "list", members: { create: { personId: riderIds[0] } } } })
  await roundCalled("复查", "checkUp").plan("赵德厚", "孙玉兰")
  const outing = {
    originKind: "form",
    fromId: placeIds[0],
    toId: placeIds[1],
    riderIds,
    at: toMinutes(new Date("2027-01-12T09:00+08:00")),
  }
  const { requestId } = accepted(await inTransaction((tx) => makeRequest(tx, keeper, outing, NOW)))
  accepted(await inTransaction((tx) => dispatchRequests(tx, keeper, [requestId], NOW)))
  const facts = async () => ({
    members: await db().bodyMember.findMany({ orderBy: { id: "asc" }, select: { id: true, untilDay: true } }),
    stops: await db().roundStop.findMany({ orderBy: { id: "asc" }, omit: { asked: true } }),
    rides: (await liveRides())
      .map(({ riderIds: aboard, rides }) => `${aboard} ${rides.map(({ ticket }) => ticket)}`)
      .sort(),
  })
  const before = await facts()
  const step = await stepOf(dies("赵德厚"))
  expect(step.words).toMatchObject({ action: "directory.death", title: "赵德厚" })
  expect(await liveRides()).toEqual([])
  await db().outboxMessage.deleteMany()
  accepted(await turnStep(keeper, step))
  expect(await facts()).toEqual(before)
  const mailsTo = async (name: string) =>
    JSON.stringify(
      await db().outboxMessage.findMany({
        select: { payload: true },
        where: { payload: { path: ["name"], equals: name } },
      }),
    )
  expect(await mailsTo("周海燕")).toMatch(/赵德厚的去世登记有误，现已更正/)
  expect(await mailsTo("周海燕")).toMatch(/孙玉兰1月11日[^"]*恢复/)
  const [{ rides }] = await servedRequests(db(), { id: requestId })
  expect(await mailsTo(rides[0].driverName)).toContain("赵德厚")

  accepted(await inTransaction((tx) => makeRequest(tx, keeper, { ...outing, at: outing.at + 1440 }, NOW)))
  expect(codeOf(await turnStep(keeper, step, true))).toBe("step_blocked")
})

test("a reported stop and a closed round stay as they are, none closes while somebody is missing, and a job's marks block nothing", async () => {
  for (const name of ["吴长庚", "周桂芳"]) accepted(await enter(name, `${name}路1号`))
  const { one, plan, mark, arrange, pick } = roundCalled("慰问", "festival")
  await plan("吴长庚")
  const shared = await newestStep()
  const marked = await stepOf(mark("吴长庚"))
  const closed = await stepOf(closeRound(keeper, await one(), NOW))
  expect(codeOf(await turnStep(keeper, shared))).toBe("round_closed")
  accepted(await turnStep(keeper, closed))
  expect(codeOf(await turnStep(keeper, shared))).toBe("stop_changed")
  accepted(await turnStep(keeper, marked))
  accepted(await pick("吴长庚", "周桂芳"))
  expect(codeOf(await turnStep(keeper, closed, true))).toBe("round_missing")
  accepted(await arrange("周桂芳", ""))
  const wish = { wishId: "told", personId: await idOf("周桂芳"), roundId: "", ownerIds: [leaderId], dueDay: DAY }
  const wished = await stepOf(saveWish(keeper, { ...wish, text: "送报" }, NOW))
  await db().task.updateMany({ data: { sentAt: NOW } })
  accepted(await turnStep(keeper, wished))
})

test("only keepers see the steps of the roll, and the approver's step does not name a veteran", {
  tags: "ci",
}, async () => {
  const approver = await makeUser("主任", "CHECKER")
  accepted(await saveCarRule(THE_PROGRAM, carRuleInput.parse({ baseId: placeIds[0], approverId: approver.id })))
  const step = await stepOf(enter("郑国栋", "解放路8号"))
  const other = await makeUser("组织者", "ORGANISER")
  expect(await rowStepsFor(other, "veterans", OFFICE_ID)).toBeNull()
  expect(codeOf(await turnStep(other, step))).toBe("no_such_step")
  await roundCalled("专项体检", "checkUp").plan("郑国栋")
  const [{ id: requestId, revision }] = await servedRequests(db(), { purpose: "专项体检" })
  accepted(await approveRequest(approver, { requestId, revision }))
  expect((await officeHistoryFor(approver, 1)).entries).toMatchObject([
    { area: "cars", step: { action: "car_request.approve", title: "" } },
  ])
  expect(JSON.stringify(await officeHistoryFor(keeper, 1))).toContain("郑国栋")
})

test("no step holds a health remark or its readers, and erasing a veteran deletes their steps", {
  tags: "ci",
}, async () => {
  const entered = await stepOf(enter("冯志远", "梧桐巷4号"))
  const personId = await idOf("冯志远")
  accepted(await saveHealthReaders(keeper, { userIds: [keeper.id] }, NOW))
  const { seen } = accepted(await lookAtHealth(keeper, { personId }, NOW))
  accepted(await saveHealth(keeper, { personId, seen, text: "装有起搏器" }, NOW))
  expect((await newestStep()).id).toBe(entered.id)
  expect(codeOf(await turnStep(keeper, entered))).toBe("step_blocked")
  accepted(await deleteVeteran(keeper, { personId }, NOW))
  expect(await allSteps()).not.toContain("起搏器")
  accepted(await undoNewest(keeper))
  expect(await allSteps()).toContain("梧桐巷")
  accepted(await eraseUnlisted(keeper, { personId }))
  expect((await allSteps()).match(/冯志远|梧桐巷/)).toBeNull()
})

test("the events of the person hear of a death, of its undo and of its redo", async () => {
  accepted(await enter("郑在会", "会堂路1号"))
  const event = await db().event.create({ data: { title: "座谈会", shortTitle: "座谈会", startsOn: DAY, endsOn: DAY } })
  const place = { eventId: event.id, personId: await idOf("郑在会"), category: "STAFF" }
  const { id: ownerId } = await db().participation.create({ data: place })
  const plan = {
    eventId: event.id,
    title: "停电",
    trigger: "会场停电",
    steps: ["启用发电机"],
    reportMinutes: 10,
    backupId: ownerId,
  }
  const { id } = await db().contingencyPlan.create({ data: plan })
  const backup = async () => (await db().contingencyPlan.findUniqueOrThrow({ where: { id } })).backupId
  const step = await stepOf(editPlanAs(keeper, () => dies("郑在会"), NOW))
  expect(await backup()).toBeNull()
  accepted(await turnStep(keeper, step))
  expect(await backup()).toBe(ownerId)
  accepted(await turnStep(keeper, step, true))
  expect(await backup()).toBeNull()
})
