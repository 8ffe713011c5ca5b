// @module-tag long
import { beforeAll, expect, test } from "vitest"
import { grantAllowances } from "@/lib/cars/car-accounts/store/allowances"
import { previewLine, requestChoices } from "@/lib/cars/cars/queries/choices"
import { carReaderOf } from "@/lib/cars/cars/queries/reader"
import { db } from "@/lib/platform/db"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { at, type CarOffice, carOffice } from "@/tests/support/cars/desk"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const DAY = "2027-03-09"
const NOW = at(DAY, "06:00")
let office: CarOffice
beforeAll(async () => {
  office = await carOffice()
  await db().person.updateMany({ where: { id: { in: office.leaderIds } }, data: { keptFor: "", post: "副主任" } })
  await db().person.create({ data: { name: "高峰", keptFor: "", post: "办公室主任" } })
})
const read = async (line: string, actor = office.dispatcher) => accepted(await previewLine(actor, { line }, NOW))
const stored = (requestId: string) => db().carRequest.findUniqueOrThrow({ where: { id: requestId } })

test("a surname with a post is looked up in the directory, and two who fit are offered", async () => {
  expect(await read("9点 崔主任 去东山镇")).toMatchObject({ form: { riders: [{ name: "崔毅" }] }, doubts: [] })
  const { form, candidates } = await read("9点 高主任 去东山镇")
  expect([form.riders, candidates.map(({ name }) => name).sort()]).toEqual([[], ["高峰", "高远"]])
})

test("a duty in a body counts as a post while it is held", async () => {
  const seat = async (kind: string, name: string, role: string, untilDay: string | null = null) => {
    const person = { create: { name, keptFor: "" } }
    await db().body.create({ data: { name: kind, kind, members: { create: { role, untilDay, person } } } })
  }
  await seat("standing", "赵国梁", "主任")
  await seat("standing", "钱秀英", "副主任")
  await seat("standing", "钱卫东", "副主任", "2026-12-31")
  await seat("standing", "陈志明", "秘书长")
  await seat("staff", "冯涛", "科长")
  const riders = async (who: string, actor = office.dispatcher) =>
    (await read(`9点 ${who} 去东山镇`, actor)).form.riders.map(({ name }) => name)
  expect(await riders("赵主任和钱主任、陈秘书长、冯科长")).toEqual(["赵国梁", "钱秀英", "陈志明", "冯涛"])
  // Of bodies that are closed to them, others are told only the titles of the office's leaders.
  expect(await riders("赵主任、冯科长", await makeUser("wenshu", "CLERK"))).toEqual(["赵国梁"])
})

test("a home is asked for once and then used, and whoever asks does not see it", async () => {
  const clerk = await makeUser("suwen", "CLERK")
  const { ask } = office.deskOf(DAY)
  const line = "8点 崔主任 从家去机关"
  const { form, doubts } = await read(line, clerk)
  expect(doubts.map(({ code }) => code)).toEqual(["noHome"])
  expect(codeOf(await ask(form, clerk))).toBe("car_home_missing")
  const first = await stored(accepted(await ask({ ...form, homeAddress: "和平街12号" }, clerk)).requestId)
  const again = await read(line, clerk)
  expect(again.doubts).toEqual([])
  expect((await stored(accepted(await ask({ ...again.form, time: "13:00" }, clerk)).requestId)).fromId).toBe(
    first.fromId,
  )
  expect(JSON.stringify([again, await requestChoices(clerk)])).not.toMatch(new RegExp(`和平街|崔毅家|${first.fromId}`))
  expect((await carReaderOf(clerk)).placeName(first.fromId, "崔毅家")).toBe("住址")

  const namesake = await db().person.create({ data: { name: "崔毅", keptFor: "" } })
  expect(codeOf(await ask({ ...form, riderIds: [namesake.id] }, clerk))).toBe("car_home_missing")
})

test("a rider's allowance pays, wherever they are named", async () => {
  const [, first, second] = office.leaderIds
  accepted(await grantAllowances(office.dispatcher, { personIds: [second], unit: "", year: 2027, fen: 900_000 }, NOW))
  const { requestId } = accepted(await office.deskOf(DAY).ask({ riderIds: [first, second], payer: "usual" }))
  expect((await stored(requestId)).payerPersonId).toBe(second)
})
