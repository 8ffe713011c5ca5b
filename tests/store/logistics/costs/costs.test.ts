import { expect, test } from "vitest"
import { must } from "@/lib/cli/demo/must"
import { createEvent } from "@/lib/core/events/store/create"
import { deleteEvent } from "@/lib/core/events/store/remove"
import { gapsKey } from "@/lib/kernel/official/gaps"
import type { Outcome } from "@/lib/kernel/outcome"
import { costsFor } from "@/lib/logistics/costs/queries/costs"
import { settlementGaps } from "@/lib/logistics/costs/rules/gaps"
import { againstQuota, figuresMark, officeFenOf } from "@/lib/logistics/costs/rules/sums"
import type { Stage } from "@/lib/logistics/costs/schema"
import { correctCostsInput, costAccountInput, costItemInput, quotaInput } from "@/lib/logistics/costs/schema/inputs"
import { saveCostAccount, setSubsidyClaims, setSubsidyDays, signCosts } from "@/lib/logistics/costs/store/account"
import { saveCostItem } from "@/lib/logistics/costs/store/items"
import { costWriter, printCosts } from "@/lib/logistics/costs/store/papers"
import { saveQuota } from "@/lib/logistics/costs/store/quotas"
import { correctCosts } from "@/lib/logistics/costs/store/statement"
import { lodgingPaperInput } from "@/lib/logistics/lodging/schema/inputs"
import { printLodging } from "@/lib/logistics/lodging/store/paper"
import { db } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { eventFileOf } from "@/lib/workflows/event-file/store/export"
import { importEvent } from "@/lib/workflows/event-file/store/import"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { chargedTrip } from "@/tests/support/cars/charged-trip"
import { freshDatabase } from "@/tests/support/database"
import { expectFileAgrees } from "@/tests/support/file-agrees"
import { textInFile } from "@/tests/support/readers/file-text"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const BEFORE = new Date("2027-01-04T10:00+08:00")
const AFTER = new Date("2027-01-20T10:00+08:00")
const codeOf = (outcome: Outcome<unknown>): string => (outcome.ok ? "ok" : outcome.refusal.code)

/** Three deputies for two days. Two share a room, and the third misses the second day. */
async function fill(eventId: string, { counted = true, registerOn = ["12", "13"] } = {}): Promise<string[]> {
  const ids = [newId(), newId(), newId()]
  for (const [at, name] of ["王建国", "张志强", "赵春生"].entries()) {
    const { id: personId } = await db().person.create({ data: { name, sex: "MALE" } })
    await db().participation.create({ data: { id: ids[at], eventId, personId, category: "DEPUTY", listNumber: at } })
  }
  const nights = { arrivesOn: "2027-01-11", leavesOn: "2027-01-13" }
  const { id: hotelId } = await db().hotel.create({ data: { eventId, name: "云溪宾馆" } })
  const { id: roomId } = await db().hotelRoom.create({
    data: { hotelId, floor: "2", number: "201", beds: 2, priceFen: 26_000 },
  })
  await db().bedNeed.createMany({ data: ids.map((participationId) => ({ participationId, ...nights })) })
  for (const bed of [1, 2])
    await db().stay.create({ data: { participationId: ids[bed - 1], roomId, bed, sharesAs: "MALE", ...nights } })
  for (const [day, came] of [
    ["12", ids],
    ["13", ids.slice(0, 2)],
  ] as const) {
    const startsAt = new Date(`2027-01-${day}T09:00+08:00`)
    const endsAt = new Date(`2027-01-${day}T12:00+08:00`)
    await db().sitting.create({
      data: { eventId, name: "午餐", startsAt, endsAt, priceFen: 6050, served: counted ? came.length : null },
    })
    if (!counted || !registerOn.includes(day)) continue
    const times = { at: startsAt, scannedAt: startsAt, receivedAt: startsAt, byId: "", byName: "" }
    const create = came.map((id, at) => ({
      ...times,
      nonce: id,
      number: at + 1,
      participationId: id,
      kind: "IN",
      way: "paper",
    }))
    await db().register.create({
      data: { eventId, meetingId: newId(), startsAt, endedAt: endsAt, memberIds: ids, entries: { create } },
    })
  }
  return ids
}

async function enterBill(eventId: string, nights: Record<string, number>): Promise<void> {
  const { id: hotelId } = await db().hotel.findFirstOrThrow({ where: { eventId } })
  await db().hotelBillLine.createMany({
    data: Object.entries(nights).map(([night, fen]) => ({ hotelId, night, rooms: 1, fen })),
  })
}

test("a settlement takes the bill, asks before it signs estimates, and marks them for good", async () => {
  const admin = await makeUser("会计", "ADMINISTRATOR")
  const details = {
    title: "常委会会议",
    shortTitle: "",
    startsOn: "2027-01-12",
    endsOn: "2027-01-13",
    zone: "Asia/Shanghai",
  }
  const { eventId } = must("event", await createEvent(admin, details))
  const ids = await fill(eventId, { counted: false })
  must("account", await saveCostAccount(admin, costAccountInput.parse({ eventId, meetingClass: 3, subsidy: "120" })))
  must("claims", await setSubsidyClaims(admin, { eventId, participationIds: ids.slice(2), known: [] }))
  const costs = async () => must("costs", (await costsFor(admin, eventId))?.costs ?? undefined)
  const gaps = async () => settlementGaps(eventId, await costs(), costWriter("zh-CN", "pdf"))
  const sign = async (stage: Stage, acceptedGaps = "") =>
    codeOf(
      await signCosts(
        admin,
        { eventId, stage, note: "", acceptedGaps, seen: figuresMark((await costs()).present[stage]) },
        AFTER,
      ),
    )
  const text = async (paper: Stage | "subsidies") => {
    const { bytes } = must(
      paper,
      await printCosts(admin, { eventId, paper, format: "pdf" }, { now: AFTER, locale: "zh-CN" }),
    )
    return (await textInFile(Buffer.from(bytes))).replace(/\s/g, "")
  }
  expect(await sign("budget")).toBe("ok")
  must("item", await saveCostItem(admin, costItemInput.parse({ eventId, part: "other", title: "场租", budget: "100" })))
  expect(await text("budget")).toMatch(/金额1,383\.00元.*现测算为1,483\.00元.*总计1,383\.00/)
  expect(await text("budget")).toContain("总计（大写）人民币壹仟叁佰捌拾叁元整")

  const unbilled = await gaps()
  expect(unbilled.map(({ href }) => href.split(`${eventId}/`)[1])).toEqual([
    "costs",
    "lodging/bill",
    "lodging/bill",
    "meals",
    "costs#items",
    "costs#subsidies",
  ])
  expect(await text("settlement")).toMatch(/有6处待补充.*云溪宾馆（估算）2间夜520\.00/)
  await enterBill(eventId, { "2027-01-11": 90_000 })
  const sheet = lodgingPaperInput.parse({ eventId, list: "bill", format: "pdf" })
  const { bytes } = must("bill", await printLodging(admin, sheet, { now: AFTER, locale: "zh-CN" }))
  expect((await textInFile(Buffer.from(bytes))).replace(/\s/g, "")).toMatch(
    /待补充.*云溪宾馆2027年1月12日的账单尚未录入/,
  )
  expect((await textInFile(Buffer.from(bytes))).replace(/\s/g, "")).toContain("账单金额（大写）：人民币玖佰元整")
  await db().sitting.create({
    data: {
      eventId,
      name: "晚餐",
      startsAt: new Date("2027-01-12T18:00+08:00"),
      endsAt: new Date("2027-01-12T19:00+08:00"),
      priceFen: 0,
      served: 3,
    },
  })
  expect([await sign("settlement"), await sign("settlement", gapsKey(unbilled))]).toEqual(["paper_gaps", "paper_gaps"])
  expect(await sign("settlement", gapsKey(await gaps()))).toBe("ok")

  await db().sitting.updateMany({ where: { eventId }, data: { served: 3 } })
  const correction = { eventId, after: 7, part: "other", amount: "50", reason: "补开发票" }
  must("correction", await correctCosts(admin, correctCostsInput.parse(correction), AFTER))
  const settled = await text("settlement")
  expect(settled).toMatch(/金额1,993\.00元。此后另有更正，更正后为2,043\.00元.*人天数（估算）/)
  expect(settled).toMatch(
    /云溪宾馆1间夜900\.00.*云溪宾馆（估算）1间夜260\.00.*未安排房间的住宿（估算）1人夜130\.00.*午餐（估算）/,
  )
  expect(settled).toMatch(/注明“估算”的.*晚餐未填写餐标/)
  expect(settled).not.toContain("未填写实际金额")
  expect(settled).not.toMatch(/待补充|签到表|账单比|\d{4}-\d\d/)
  expect(await text("subsidies")).toMatch(/赵春生2（估算）120\.00240\.00.*总计（大写）人民币贰佰肆拾元整/)
  expect(settled).toContain("总计（大写）人民币贰仟零肆拾叁元整")

  await enterBill(eventId, { "2027-01-12": 43_000 })
  expect(await text("settlement")).toContain("宾馆账单比决算多40.00元")
  const forBill = { eventId, after: 8, part: "lodging", amount: "40", reason: "补录账单" }
  must("correction", await correctCosts(admin, correctCostsInput.parse(forBill), AFTER))
  expect((await costs()).billDiffersFen).toBe(0)
  await (await chargedTrip(eventId, "2027-01-12"))(2000)
  expect(await text("settlement")).toContain("车费比已结算的多20.00元")
  must("deleting", await deleteEvent(admin, eventId))
})

test("people without a check-in or leave are a gap, and the signed papers mark what rests on that", async () => {
  const admin = await makeUser("出纳", "ADMINISTRATOR")
  const details = { title: "例会", shortTitle: "", startsOn: "2027-01-12", endsOn: "2027-01-13", zone: "Asia/Shanghai" }
  const { eventId } = must("event", await createEvent(admin, details))
  const ids = await fill(eventId)
  const { id: personId } = await db().person.create({ data: { name: "孙立", sex: "MALE" } })
  const { id: groupId } = await db().group.create({
    data: { eventId, kind: "DELEGATION", name: "城关镇代表团", shortName: "城关", position: 1 },
  })
  const { id } = await db().participation.create({
    data: { eventId, personId, groupId, category: "DEPUTY", listNumber: 9 },
  })
  await db().register.updateMany({ where: { eventId }, data: { memberIds: [...ids, id] } })
  await db().officeSettings.upsert({
    where: { id: "office" },
    create: { id: "office", settings: { name: "县人大办" } },
    update: { settings: { name: "县人大办" } },
  })
  await enterBill(eventId, { "2027-01-11": 260_000, "2027-01-12": 260_000 })
  must("account", await saveCostAccount(admin, costAccountInput.parse({ eventId, meetingClass: 3, subsidy: "120" })))
  must("claims", await setSubsidyClaims(admin, { eventId, participationIds: [ids[0], id], known: [] }))
  const costs = must("costs", (await costsFor(admin, eventId))?.costs ?? undefined)
  const gaps = settlementGaps(eventId, costs, costWriter("zh-CN", "pdf"))
  expect(gaps).toMatchObject([
    { sentence: expect.stringMatching(/2 人.*城关镇代表团 1 人/), href: `/events/${eventId}/attendance` },
    { href: `/events/${eventId}/costs#subsidies` },
  ])
  const input = { eventId, stage: "settlement", note: "房价上涨", seen: figuresMark(costs.present.settlement) } as const
  expect(codeOf(await signCosts(admin, input, AFTER))).toBe("paper_gaps")
  must("signing", await signCosts(admin, { ...input, acceptedGaps: gapsKey(gaps) }, AFTER))

  await db().register.updateMany({ where: { eventId }, data: { memberIds: [] } })
  const text = async (paper: Stage | "subsidies") => {
    const printed = await printCosts(admin, { eventId, paper, format: "pdf" }, { now: AFTER, locale: "zh-CN" })
    return (await textInFile(Buffer.from(must(paper, printed).bytes))).replace(/\s/g, "")
  }
  expect(await text("settlement")).toMatch(/超出定额的原因房价上涨.*人数43.*超出定额[^-]*2,752\.50.*城关镇代表团1人/)
  expect(await text("budget")).toContain("编制单位县人大办")
  expect(await text("subsidies")).toMatch(/孙立.*0\.00不发放.*未计补贴/)
  must("deleting", await deleteEvent(admin, eventId))
})

test("a missing check-in costs its own day, and a meeting that is not closed is a gap", async () => {
  const admin = await makeUser("财务", "ADMINISTRATOR")
  const details = { title: "全会", shortTitle: "", startsOn: "2027-01-12", endsOn: "2027-01-14", zone: "Asia/Shanghai" }
  const { eventId } = must("event", await createEvent(admin, details))
  const ids = await fill(eventId, { registerOn: ["13"] })
  const startsAt = new Date("2027-01-13T09:00+08:00")
  const { meetingId } = await db().register.findFirstOrThrow({ where: { eventId } })
  await db().meeting.create({
    data: {
      id: meetingId,
      eventId,
      title: "开幕会议",
      kind: "plenary",
      startsAt,
      endsAt: new Date("2027-01-13T11:00+08:00"),
    },
  })
  must("account", await saveCostAccount(admin, costAccountInput.parse({ eventId, meetingClass: 3, subsidy: "120" })))
  must("claims", await setSubsidyClaims(admin, { eventId, participationIds: ids.slice(1), known: [] }))
  const costs = async () => must("costs", (await costsFor(admin, eventId))?.costs ?? undefined)
  const gaps = async () => settlementGaps(eventId, await costs(), costWriter("zh-CN", "pdf"))
  const { people, personDays, lines } = (await costs()).present.settlement
  const paid = lines.filter(({ kind }) => kind === "subsidy").map(({ quantity }) => quantity)
  expect.soft([people, personDays, paid]).toEqual([3, 8, [3, 2]])
  const paper = await printCosts(
    admin,
    { eventId, paper: "settlement", format: "pdf" },
    { now: AFTER, locale: "zh-CN" },
  )
  expect.soft(await textInFile(Buffer.from(must("paper", paper).bytes))).toContain("人天数（估算）")
  const unclosed = {
    sentence: "开幕会议尚未登记散会，签到未计入。",
    href: `/events/${eventId}/attendance/${meetingId}`,
  }
  expect(await gaps()).not.toContainEqual(unclosed)
  await db().register.updateMany({ where: { eventId }, data: { endedAt: null, startsAt: null, memberIds: [] } })
  expect(await gaps()).toContainEqual(unclosed)
  must("deleting", await deleteEvent(admin, eventId))
})

test("a meeting is budgeted from its plan, settled from what happened, and then only corrected", async () => {
  const admin = await makeUser("管理员", "ADMINISTRATOR")
  const details = { title: "大会", shortTitle: "", startsOn: "2027-01-12", endsOn: "2027-01-13", zone: "Asia/Shanghai" }
  const { eventId } = must("event", await createEvent(admin, details))
  const checker = await makeUser("审核", "CHECKER", { eventId })
  const clerk = await makeUser("经办", "CLERK", { eventId })
  const ids = await fill(eventId)
  await enterBill(eventId, { "2027-01-11": 26_000, "2027-01-12": 26_000 })
  const costs = async (id = eventId) => must("costs", (await costsFor(admin, id))?.costs ?? undefined)
  const sign = async (stage: Stage, now: Date, note = "") => {
    const seen = figuresMark((await costs()).present[stage])
    const acceptedGaps = gapsKey(settlementGaps(eventId, await costs(), costWriter("zh-CN", "pdf")))
    return codeOf(await signCosts(admin, { eventId, stage, note, seen, acceptedGaps }, now))
  }
  const print = (actor = admin) =>
    printCosts(actor, { eventId, paper: "subsidies", format: "xlsx" }, { now: AFTER, locale: "zh-CN" })

  must("account", await saveCostAccount(admin, costAccountInput.parse({ eventId, meetingClass: 3, subsidy: "120" })))
  const hall = costItemInput.parse({ eventId, part: "other", title: "场租", budget: "600", actual: "700.05" })
  must("item", await saveCostItem(admin, hall))
  must("claims", await setSubsidyClaims(admin, { eventId, participationIds: ids.slice(1), known: [] }))
  await expectFileAgrees(eventId)
  const quota = { meetingClass: 3, validFrom: "2027-01-01", lodging: "200", meals: "60", other: "40" }
  must("quota", await saveQuota(admin, quotaInput.parse(quota)))
  const { budget, settlement } = (await costs()).present
  const figures = ({ lines }: typeof budget) => lines.map(({ kind, quantity, fen }) => `${kind} ${quantity} ${fen}`)
  expect(figures(budget)).toEqual([
    "nights 2 52000",
    "unbooked 2 26000",
    "meals 6 36300",
    "item 0 60000",
    "subsidy 2 24000",
    "subsidy 2 24000",
  ])
  expect(figures(settlement)).toEqual([
    "nights 2 52000",
    "meals 5 30250",
    "item 0 70005",
    "subsidy 2 24000",
    "subsidy 1 12000",
    "unchecked 1 0",
    "unchecked 1 0",
  ])
  expect([againstQuota(budget), againstQuota(settlement)]).toEqual([
    { capped: 174_300, ceiling: 180_000, over: 0 },
    { capped: 152_255, ceiling: 150_000, over: 2255 },
  ])
  expect(await costsFor(clerk, eventId)).toBeNull()
  expect(codeOf(await print(checker))).toBe("no_such_event")

  expect([await sign("budget", BEFORE), await sign("budget", BEFORE), await sign("settlement", BEFORE)]).toEqual([
    "ok",
    "ok",
    "costs_too_early",
  ])
  must("days", await setSubsidyDays(admin, { eventId, participationId: ids[1], days: 3 }))
  const stale = { eventId, stage: "settlement", note: "说明", seen: figuresMark(settlement) } as const
  expect(codeOf(await signCosts(admin, stale, AFTER))).toBe("costs_changed")
  expect([
    await sign("settlement", AFTER),
    await sign("settlement", AFTER, "一人缺席"),
    await sign("settlement", AFTER, "再次"),
  ]).toEqual(["costs_over_quota", "ok", "costs_settled"])
  expect(codeOf(await saveCostItem(admin, hall))).toBe("costs_settled")
  must("quota", await saveQuota(admin, quotaInput.parse({ ...quota, lodging: "900" })))
  const correction = { eventId, after: 7, part: "subsidy", participationId: ids[2], amount: "120", reason: "补签一天" }
  must("correction", await correctCosts(admin, correctCostsInput.parse(correction), AFTER))
  const settled = must("settlement", (await costs()).signed.settlement ?? undefined)
  expect([againstQuota(settled).over, officeFenOf(settled.lines)]).toEqual([2255, 152_255 + 60_000])

  const where = { statementId: settled.id }
  const { id: _, ...line } = await db().costLine.findFirstOrThrow({ where: { ...where, number: 1 } })
  for (const write of [
    () => db().costLine.updateMany({ where, data: { fen: 1 } }),
    () => db().costLine.deleteMany({ where }),
    () => db().costLine.create({ data: { ...line, number: 9 } }),
    () => db().costStatement.update({ where: { id: settled.id }, data: { lineCount: 9 } }),
    () => db().costStatement.delete({ where: { id: settled.id } }),
  ])
    await expect(write()).rejects.toThrow(/only by correcting entries/)

  const sheet = async () => textInFile(Buffer.from(must("list", await print()).bytes))
  expect(await sheet()).toContain("赵春生")
  must("erasure", await erasePerson(admin, { eventId, participationId: ids[2] }))
  expect(await sheet()).not.toContain("赵春生")

  const file = await eventFileOf(must("desk", (await costsFor(admin, eventId)) ?? undefined).event, true, AFTER)
  const same = must("import", await importEvent(admin, file, { startsOn: "", title: "" }, AFTER))
  expect(figures((await costs(same.eventId)).signed.settlement)).toEqual(figures(settled))
  const next = must("copy", await importEvent(admin, file, { startsOn: "2028-01-11", title: "" }, AFTER))
  expect(await costs(next.eventId)).toMatchObject({
    signed: { settlement: null },
    items: [{ actualFen: null }],
    claims: [{ days: null }],
  })
  expect(codeOf(await deleteEvent(admin, same.eventId))).toBe("ok")
})

test("leave from one's only meeting of a day is leave, though others meet later that day", async () => {
  const admin = await makeUser("记账员", "ADMINISTRATOR")
  const details = { title: "年会", shortTitle: "", startsOn: "2027-01-12", endsOn: "2027-01-14", zone: "Asia/Shanghai" }
  const { eventId } = must("event", await createEvent(admin, details))
  const ids = await fill(eventId, { registerOn: ["13"] })
  const { meetingId } = await db().register.findFirstOrThrow({ where: { eventId } })
  const at = (time: string) => new Date(`2027-01-13T${time}+08:00`)
  await db().meeting.createMany({
    data: [
      { id: meetingId, eventId, title: "全体会议", kind: "plenary", startsAt: at("09:00"), endsAt: at("11:00") },
      { eventId, title: "主席团会议", kind: "plenary", startsAt: at("15:00"), endsAt: at("16:00") },
    ],
  })
  must("account", await saveCostAccount(admin, costAccountInput.parse({ eventId, meetingClass: 3, subsidy: "120" })))
  const unchecked = async () =>
    (await costsFor(admin, eventId)).costs.present.settlement.lines.filter(({ kind }) => kind === "unchecked")
  expect(await unchecked()).toMatchObject([{ quantity: 1 }])
  const said = { saidAt: AFTER, seenVersion: 1, saidById: "", saidByName: "本人" }
  await db().presence.create({
    data: { ...said, participationId: ids[2], meetingId, answer: "LEAVE", decision: "APPROVED" },
  })
  expect(await unchecked()).toEqual([])
})
