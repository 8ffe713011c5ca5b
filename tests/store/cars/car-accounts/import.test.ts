// @module-tag long
import { readFileSync } from "node:fs"
import { beforeEach, expect, test } from "vitest"
import { previewList } from "@/lib/cars/car-accounts/queries/import"
import { mileagesOf } from "@/lib/cars/car-accounts/queries/readings"
import { registerFor } from "@/lib/cars/car-accounts/queries/register"
import { sheetsOf } from "@/lib/cars/car-accounts/queries/sheets"
import { costOf } from "@/lib/cars/car-accounts/rules/entries"
import { tripSeen } from "@/lib/cars/car-accounts/rules/sheet"
import { priceInput } from "@/lib/cars/car-accounts/schema/money"
import { exportInput } from "@/lib/cars/car-accounts/schema/papers"
import { recordInput } from "@/lib/cars/car-accounts/schema/register"
import { importList } from "@/lib/cars/car-accounts/store/import"
import { exportList } from "@/lib/cars/car-accounts/store/papers"
import { savePrice } from "@/lib/cars/car-accounts/store/prices"
import { recordTrip } from "@/lib/cars/car-accounts/store/register"
import { fleetPageData, placesPageData } from "@/lib/cars/cars/queries/page-data"
import type { UserActor } from "@/lib/kernel/actor"
import { textIn } from "@/lib/kernel/worded"
import { db } from "@/lib/platform/db"
import { asEdit } from "@/lib/platform/editing"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { expectWayBack, newestStep, turnStep } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"

freshDatabase({ forEachTest: true })

const NOW = new Date("2026-11-30T20:00+08:00")
const TRIPS =
  "日期,车牌号,目的地,出车里程,收车里程,天气\n2026-11-04,浙Z·T9001,南坪镇,1100,1200,小雨\n2026-11-05,浙Z·T9001,北塘乡,1200,1210,"
let admin: UserActor

async function take(list, bytes: string | Uint8Array, { name = "表.csv", now = NOW, answers = {} } = {}) {
  const input = { list, file: { name, bytes: Buffer.from(bytes) }, answers }
  return importList(admin, { ...input, digest: accepted(await previewList(admin, input, now)).digest }, now)
}
const trips = () => sheetsOf(db(), {})
const costs = async () => (await trips()).map(({ state, entries }) => `${state} ${costOf(entries) / 100}`)

beforeEach(async () => {
  admin = await makeUser("guanli", "ADMINISTRATOR")
  const base = await db().place.create({ data: { name: "机关" } })
  await db().carRule.create({ data: { id: "office", baseId: base.id } })
  accepted(await take("vehicles", readFileSync("tests/fixtures/ledgers/base-vehicle.csv")))
  accepted(await savePrice(admin, priceInput.parse({ validFrom: "2026-01-01", kmFen: "1.5" }), NOW))
})

test("tolls and parking are charged beside the tariff", async () => {
  accepted(await take("trips", readFileSync("tests/fixtures/ledgers/trips-parking.csv")))
  expect(await costs()).toEqual(["DONE 190"])
})

test("imported trips are withdrawn with their costs and come back, and a corrected one stays", async () => {
  accepted(await take("trips", TRIPS))
  const step = await newestStep()
  accepted(await turnStep(admin, step))
  expect(await costs()).toEqual(["CANCELLED 0", "CANCELLED 0"])
  accepted(await turnStep(admin, step, true))
  expect(await costs()).toEqual(["DONE 150", "DONE 15"])
  const [first] = await trips()
  const correction = { tripId: first.id, seen: tripSeen(first), outKm: "1110", inKm: "1200", reason: "抄错" }
  accepted(await recordTrip(admin, recordInput.parse(correction), NOW))
  accepted(await turnStep(admin, step))
  expect(await costs()).toEqual(["DONE 135", "CANCELLED 0"])
  expect(accepted(await take("trips", TRIPS))).toMatchObject({ create: 1, skipped: 1, unchanged: 0 })
  expect(codeOf(await turnStep(admin, step, true))).toBe("step_blocked")
})

test("further columns are kept for the dispatcher alone, go back with their import, and are exported to change nothing", async () => {
  await expectWayBack(admin, [
    () => take("vehicles", "车牌号,当前里程,排量\n浙Z·T9001,900,涡轮"),
    () => take("vehicles", "司机,电话,政治面貌\n吴一凡,13900000002,群众"),
    () => take("places", "地点,车程,里程,路况\n南坪镇,40,24,山路"),
    () => take("places", "地点,里程\n南坪镇,26"),
  ])
  accepted(await take("trips", TRIPS))
  for (const [list, exported, text] of [
    ["vehicles", "vehicles", "涡轮"],
    ["vehicles", "drivers", "群众"],
    ["places", "places", "山路"],
    ["trips", "register", "小雨"],
  ]) {
    const { bytes } = accepted(
      await exportList(admin, exportInput.parse({ list: exported }), { now: NOW, locale: "zh-CN" }),
    )
    expect(await textInFile(bytes)).toContain(text)
    expect(codeOf(await take(list, bytes, { name: "表.xlsx" })), exported).toBe("nothing_to_import")
  }
  const seenBy = async (actor) =>
    JSON.stringify([await fleetPageData(actor, NOW), await placesPageData(actor), await registerFor(actor, {}, NOW)])
  expect(await seenBy(admin)).toMatch(/涡轮.*群众.*山路.*小雨/)
  const seen = await seenBy(await makeUser("keyuan", "ORGANISER"))
  expect(seen).toContain("南坪镇")
  expect(seen).not.toMatch(/涡轮|群众|山路|小雨/)
})

test("a corrected ledger is compared with what is stored, and the register's own export agrees with it", async () => {
  const ledger = (tolls: number) =>
    `日期,车牌号,乘车人,行程,起止时间,里程,过路费\n2026.11.4-11.5,浙Z·T9001,调研组,单位—南坪镇—北塘乡—单位,8:00-17:00,90,${tolls}`
  const rowsOf = async (bytes: string | Uint8Array, name = "表.csv") => {
    const input = { list: "trips", file: { name, bytes: Buffer.from(bytes) }, answers: {} } as const
    return accepted(await previewList(admin, input, NOW)).tables.flatMap(({ rows }) => rows)
  }
  accepted(await take("trips", ledger(30)))
  expect(await db().place.count({ where: { name: "单位" } })).toBe(0)
  expect(await rowsOf(ledger(30))).toMatchObject([{ status: "unchanged" }])
  const [row] = await rowsOf(ledger(45))
  expect(row.status).toBe("skipped")
  expect(row.problems).toContainEqual(expect.objectContaining({ field: "extra", data: { value: "30" } }))
  const { bytes } = accepted(
    await exportList(admin, exportInput.parse({ list: "register" }), { now: NOW, locale: "zh-CN" }),
  )
  expect((await rowsOf(bytes, "表.xlsx"))[0]).toMatchObject({ status: "unchanged" })
})

test("a car's mileage is the last reading until a trip has a later one", async () => {
  accepted(await take("vehicles", "车牌号,当前里程\n浙Z·T9001,1050", { now: new Date("2026-11-02T12:00+08:00") }))
  expect([...(await mileagesOf(db())).values()]).toEqual([1050])
  accepted(await take("trips", `${TRIPS}\n2026-11-01,浙Z·T9001,北塘乡,900,910,`))
  expect((await trips()).map(({ lastKm }) => lastKm)).toEqual([null, 1050, 1200])
  expect([...(await mileagesOf(db())).values()]).toEqual([1210])
})

test("the base is stored with the first places, and goes back with them", async () => {
  await db().carRule.deleteMany()
  const answers = { car_base_name: "=县政府大院" }
  await expectWayBack(admin, [() => take("places", "地点,车程,里程\n南坪镇,40,24", { answers })])
  const base = await db().place.findUniqueOrThrow({ where: { name: "县政府大院" } })
  expect(await db().carRule.findMany()).toMatchObject([{ baseId: base.id }])
  expect(await db().placeDistance.findMany({ where: { fromId: base.id } })).toMatchObject([{ minutes: 40 }])
})

test("exported trips come back with their days and routes, also when a base was set in between", async () => {
  const rule = await db().carRule.delete({ where: { id: "office" } })
  const ledger = [
    "日期,车牌号,出发地,目的地,起止时间,里程",
    "2026.11.4-11.5,浙Z·T9001,,市人大,7:30-18:00,160",
    "2026.11.9-11.11,浙Z·T9001,县城,周至县城,,300",
    "2026.11.16,浙Z·T9001,县城,G60-东出口,22:00-01:00,80",
    "2026.11.18,浙Z·T9001,县城,南坪镇,早上5:30-12:00,40",
  ]
  accepted(await take("trips", ledger.join("\n")))
  const step = await newestStep()
  const done = async () =>
    (await sheetsOf(db(), { state: "DONE" })).map(({ record, stops }) => [
      [record.outAt, record.inAt, record.statedMetres],
      stops.map(({ place }) => place),
    ])
  const before = await done()
  expect(before).toHaveLength(4)
  await db().carRule.create({ data: { id: "office", baseId: rule.baseId } })
  const { bytes } = accepted(
    await exportList(admin, exportInput.parse({ list: "register" }), { now: NOW, locale: "zh-CN" }),
  )
  expect(codeOf(await take("trips", bytes, { name: "表.xlsx" }))).toBe("nothing_to_import")
  accepted(await turnStep(admin, step))
  accepted(await take("trips", bytes, { name: "表.xlsx" }))
  expect(await done()).toEqual(before)
})

test("the undo of imported trips says that they become void, and not that they are deleted", async () => {
  accepted(await take("trips", TRIPS))
  const step = await newestStep()
  const { question } = await asEdit({ revision: null, own: [] }, () => turnStep(admin, step))
  const lines = question.consequences.parts.flatMap((part) => part.lines.map((line) => textIn(line, "zh-CN")))
  expect(lines).toEqual([expect.stringContaining("标为已作废")])
})
