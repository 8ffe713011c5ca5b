import { beforeEach, expect, test } from "vitest"
import { decidePresence } from "@/lib/core/leave/store/decide"
import type { DelegateActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { readTables } from "@/lib/platform/xlsx"
import { plannedReplies, previewReplies } from "@/lib/session/unit-receipts/queries/import"
import { answerableBy, unitMembersOf, waitingRepliesOf } from "@/lib/session/unit-receipts/queries/units"
import { setUnitAgent } from "@/lib/session/unit-receipts/store/agents"
import { importReplies } from "@/lib/session/unit-receipts/store/import"
import { adoptReplies, printReceipt } from "@/lib/session/unit-receipts/store/replies"
import { accepted, codeOf, NOW } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { expectWayBack, newestStep, turnStep } from "@/tests/support/row-steps"

freshDatabase({ forEachTest: true })
let session: SmallSession
let eventId: string
let liaison: DelegateActor
beforeEach(async () => {
  session = await smallSession()
  eventId = session.eventId
  liaison = { kind: "delegate", eventId, participationId: session.people.周海燕, name: "周海燕" }
  const agent = { eventId, unit: "城关镇代表团", role: "liaison", participationId: liaison.participationId } as const
  accepted(await setUnitAgent(session.organiser, agent, NOW))
})

async function upload(content: string | Uint8Array, name = "回执.csv") {
  const input = { eventId, file: { name, bytes: Buffer.from(content) }, answers: {} }
  const { digest } = accepted(await plannedReplies(db(), session.organiser, input)).preview
  return importReplies(session.organiser, { ...input, digest }, NOW)
}

test("on a unit's page an error or a question refuses the whole file, with its place and cause", async () => {
  for (const [line, sentence] of [
    ["张三,出席", "第 3 行 · 姓名：“张三”不在应报名单中"],
    ["李龚,出席", "第 3 行 · 姓名：与第 2 行重复"],
    ["王伟,也许", "第 3 行 · 答复：“也许”无法识别，可填写：出席、请假、委托出席"],
    ["王伟,请假", "第 3 行 · 答复：请假须写明事由"],
    ["王伟,,2", "第 3 行 · 答复："],
    ["王伟,出席,√", "第 3 行 · 住宿晚数：“√”无法识别，可填写：0 至 60 的整数"],
    ["王伟,出席,1.5", "第 3 行 · 住宿晚数"],
    ["王伟,出席,0x10", "第 3 行 · 住宿晚数"],
    ["王伟,出席,1,不吃辣", "第 3 行 · 饮食：“不吃辣”无法识别，可填写：清真、素食"],
    [",出席", "姓名空白的行，是否与上一行相同？ 合并的单元格复制后会留下空白。 第 3 行"],
  ]) {
    const bytes = Buffer.from(`姓名,答复,住宿晚数,饮食\n李龚,参加,2\n${line}`)
    expect(accepted(await previewReplies(liaison, eventId, { name: "回执.csv", bytes }, "zh-CN"))).toMatchObject({
      lines: [],
      said: [sentence, ...(line.startsWith("张三") ? ["列入名单"] : [])].map((text) => expect.stringContaining(text)),
    })
  }
})

test("one confirmation adopts the receipts that were shown, and the doubtful ones wait", async () => {
  await db().participation.updateMany({ where: { eventId }, data: { diet: "" } })
  await db().participation.update({ where: { id: session.people.张三 }, data: { diet: "halal" } })
  accepted(await upload("姓名,答复,饮食,住宿晚数\n王伟,出席,素食,\n李龚,出席,,2\n张三,出席,素食,\n赵四,出席,,40"))
  const waiting = async () => {
    const { members, event } = await answerableBy(session.organiser, eventId)
    return waitingRepliesOf(event, members)
  }
  const shown = await waiting()
  accepted(await upload("姓名,答复,住宿晚数\n李龚,出席,1"))
  const adopt = async (seen: string, by = session.organiser) => codeOf(await adoptReplies(by, { eventId, seen }))
  expect(await adopt(shown.seen)).toBe("changed_meanwhile")
  const { seen } = await waiting()
  expect([await adopt(seen, session.outsider), await adopt(seen)]).toEqual(["no_such_event", "accepted"])
  const { clear, doubtful } = await waiting()
  expect([clear, doubtful.map(({ name, doubts }) => name + doubts).sort()]).toEqual([[], ["张三diet", "赵四nights"]])
  const diets = Object.fromEntries(
    (await db().participation.findMany({ where: { eventId }, include: { person: true } })).map(({ person, diet }) => [
      person.name,
      diet,
    ]),
  )
  expect(diets).toMatchObject({ 王伟: "vegetarian", 张三: "halal" })
})

test("kept columns go into the office's export, which changes nothing, and never into a link's", async () => {
  accepted(await upload("编号,姓名,单位,职务,答复,晚数,房型\nDB-017,王伟,县气象局,总工程师,出席,1,朝南单间"))
  const exported = async (by) =>
    accepted(await printReceipt(by, { eventId, unit: "", format: "xlsx" }, { now: NOW, locale: "zh-CN" })).bytes
  const keeps = async (by) =>
    JSON.stringify(await readTables({ name: "回执.xlsx", bytes: await exported(by) })).includes("朝南单间")
  expect([await keeps(session.organiser), await keeps(liaison)]).toEqual([true, false])
  expect(codeOf(await upload(await exported(session.organiser), "回执.xlsx"))).toBe("nothing_to_import")
})

test("an import is taken back with its answers, except where leave has been approved since", async () => {
  await expectWayBack(session.organiser, [
    () => upload("姓名,答复\n王伟,出席\n李龚,出席"),
    () => upload("姓名,答复,房型\n王伟,病假,单间"),
  ])
  accepted(await upload("姓名,答复\n李龚,病假\n张三,病假"))
  const step = await newestStep()
  const standings = async () =>
    Object.fromEntries(
      (await unitMembersOf(eventId)).map(({ name, standing, reply }) => [name, `${standing} ${reply?.answer}`]),
    )
  const [{ presenceId }] = await unitMembersOf(eventId, db(), [session.people.张三])
  accepted(await decidePresence(session.second, presenceId, { decision: "APPROVED", note: "" }, NOW))
  accepted(await turnStep(session.organiser, step))
  expect(await standings()).toMatchObject({ 李龚: "attends ATTEND", 张三: "onLeave LEAVE" })
})

test("the office is told whose sex a receipt gives but does not fill in", async () => {
  await db().person.updateMany({ data: { sex: null } })
  await db().person.updateMany({ where: { name: "李龚" }, data: { sex: "MALE" } })
  const bytes = Buffer.from("姓名,性别,答复\n王伟,男,出席\n李龚,男,出席\n张三,,出席\n赵四,女,病假")
  const input = { eventId, file: { name: "回执.csv", bytes }, answers: {} }
  const { notes } = accepted(await plannedReplies(db(), session.organiser, input)).preview
  expect(notes).toContainEqual({ code: "reply_sex_kept", data: { count: 1, names: { list: ["王伟"] } } })
})
