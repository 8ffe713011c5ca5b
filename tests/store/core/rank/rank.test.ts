import { beforeEach, expect, test } from "vitest"
import { endMember } from "@/lib/core/directory/store/members"
import { mergePersons, splitPersons } from "@/lib/core/directory/store/merge"
import { leaderOrderFor } from "@/lib/core/rank/queries/leaders"
import { waiting } from "@/lib/core/rank/queries/waiting"
import { confirmLeaderOrder } from "@/lib/core/rank/store/confirm"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { eraseUnlisted } from "@/lib/workflows/privacy/store/erase"
import { bodyWith, importInto } from "@/tests/store/core/directory/office"
import { emptyTables, freshDatabase } from "@/tests/support/database"
import { accepted, MONDAY, refusalOf, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let office: SmallOffice
beforeEach(async () => {
  await emptyTables("Event", "Body", "Person", "User", "Venue", "OfficeSettings")
  office = await smallOffice("青川县人大常委会办公室", [])
})

const LIST = "姓名,职务\n郑怀远,主任\n林素芬,副主任\n高峰,副主任\n丁一,委员\n"
const order = async (actor: UserActor = office.admin) => {
  const { state, leaders } = await leaderOrderFor(actor, MONDAY)
  return [state, ...leaders.map(({ name }) => name)].join(" ")
}
const confirm = async (personIds: string[], actor: UserActor = office.admin) =>
  confirmLeaderOrder(actor, { personIds, shown: (await leaderOrderFor(office.admin, MONDAY)).shown }, MONDAY)
const asked = async () => {
  const input = { actor: office.admin, now: MONDAY, zone: "Asia/Shanghai", personId: null, events: new Map() }
  return (await waiting({ ...input, locale: "zh-CN" })).map(({ detail }) => detail)
}
async function confirmed(...names: string[]) {
  const body = await bodyWith(office.admin, "常委会", LIST)
  accepted(await confirm(names.map((name) => body.member(name).personId)))
  return body
}

test("the order is proposed from the office's own leaders, and an organiser does not see or confirm what is closed to them", async () => {
  await bodyWith(office.admin, "常委会", LIST, { restricted: true })
  await db().person.create({ data: { name: "秦思远", unit: "县人大常委会办公室", post: "主任" } })
  await db().person.create({ data: { name: "外人", unit: "市人大常委会", post: "主任" } })
  expect(await order()).toBe("proposed 郑怀远 林素芬 高峰 秦思远")
  expect(await asked()).toEqual([])
  const organiser = await makeUser("别人", "ORGANISER")
  expect(await order(organiser)).not.toContain("郑怀远")
  expect(refusalOf(await confirm([], organiser))).toBe("rank_not_whole")
  expect(refusalOf(await confirm([], await makeUser("经办人", "CLERK")))).toBe("not_allowed")
})

test("a confirmed order asks again when leaders come or go, and refuses what was not seen", async () => {
  const { bodyId, member } = await confirmed("郑怀远", "高峰", "林素芬")
  expect([await order(), await asked()]).toEqual(["confirmed 郑怀远 高峰 林素芬", []])
  const { shown } = await leaderOrderFor(office.admin, MONDAY)
  await importInto(office.admin, bodyId, "姓名,职务\n唐建国,副主任\n")
  accepted(await endMember(office.admin, { memberId: member("高峰").id, untilDay: "2027-02-01" }))
  expect([await order(), await asked()]).toEqual(["changed 郑怀远 林素芬 唐建国", ["唐建国、高峰"]])
  expect(refusalOf(await confirmLeaderOrder(office.admin, { personIds: [], shown }, MONDAY))).toBe("rank_changed")
  expect(refusalOf(await confirm([member("高峰").personId]))).toBe("rank_person_gone")
  accepted(await confirm([member("郑怀远").personId, member("丁一").personId]))
  expect([await order(), await asked()]).toEqual(["confirmed 郑怀远 丁一", []])
})

test("the order follows a merge, a split and an erasure", async () => {
  const { member } = await confirmed("郑怀远", "高峰", "林素芬")
  const { id: keptId } = await db().person.create({ data: { name: "高锋" } })
  const { mergeId } = accepted(await mergePersons(office.admin, { keptId, goneIds: [member("高峰").personId] }, MONDAY))
  expect(await order()).toBe("confirmed 郑怀远 高锋 林素芬")
  accepted(await splitPersons(office.admin, { mergeId }))
  expect(await order()).toBe("confirmed 郑怀远 高峰 林素芬")
  accepted(await eraseUnlisted(office.admin, member("高峰")))
  expect(await order()).toBe("confirmed 郑怀远 林素芬")
  const { after } = await db().auditEntry.findFirstOrThrow({ where: { action: "rank.confirm" } })
  expect(JSON.stringify(after)).not.toContain("高峰")
})
