// @module-tag long
import { afterAll, beforeAll, expect, it, vi } from "vitest"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { giveName } from "@/lib/workflows/placeholders/store/give-name"
import { invitedBy } from "@/lib/workflows/small-meetings/queries/invited"
import { previewInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { printMeetingPapers } from "@/lib/workflows/small-meetings/store/print"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { freshDatabase } from "@/tests/support/database"
import { randomOf } from "@/tests/support/random"
import { accepted, MONDAY, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { unitPlaces } from "@/tests/support/unit-table"

freshDatabase()

const HEADS = { 青山镇: "谭勇", 白水镇: "陈静", 石桥乡: "杨帆", 县财政局: "高建平", 高新园: "方军" }
const LEADERS = ["何丽萍", "马振东", "许文博"]
let office: SmallOffice
beforeAll(async () => {
  vi.spyOn(clock, "now").mockReturnValue(MONDAY)
  office = await smallOffice("县政府办公室", ["高建国", "唐小军"])
  await db().person.createMany({ data: Object.entries(HEADS).map(([unit, name]) => ({ name, unit })) })
  await db().person.createMany({ data: LEADERS.map((name) => ({ name, unit: "县政府" })) })
})
afterAll(() => {
  vi.restoreAllMocks()
})

async function paste(names: string, answers = {}) {
  const when = { day: "2027-03-09", endDay: "", from: "10:00", to: "11:30", roomId: office.roomId }
  return accepted(await invitedBy(office.admin, previewInput.parse({ ...when, names, answers }), when, db()))
}

it("invites or asks about every pasted unit and person, in any order and with any separator", async () => {
  const separators = ["\n", "\n\n", "、", "，", ",", "；", " ", "\t", "/"]
  for (let seed = 1; seed <= 80; seed++) {
    const random = randomOf(seed)
    const pool = [...Object.keys(HEADS), ...LEADERS]
    const words = Array.from({ length: 1 + random(7) }, () => pool.splice(random(pool.length), 1)[0])
    const text = words.reduce((all, word) => all + separators[(seed % 2 ? seed : random(9)) % 9] + word)
    const { people, questions } = await paste(text)
    const names = [...people, ...questions].map(({ name }) => name)
    const lost = words.filter((word) => !names.includes(word))
    const asPeople = questions.filter(({ name, mayBeNew }) => name in HEADS && mayBeNew)
    expect.soft([...lost, ...asPeople], JSON.stringify(text)).toEqual([])
  }
})

// A question is written with a question mark.
it.each([
  ["郑县长\n何丽萍", "何丽萍 郑县长?"],
  ["参会人员名单\n郑县长参会\n何丽萍", "何丽萍 郑县长参会?"],
  ["全县春运安全工作会\n姓名 单位\n何丽萍", "何丽萍"],
  ["石桥乡", "石桥乡"],
  ["何丽萍\n青山镇、白水镇、石桥乡", "何丽萍 青山镇 白水镇 石桥乡"],
  ["何丽萍\n青山镇\n白水镇\n石桥乡", "何丽萍 青山镇 白水镇 石桥乡"],
  ["何丽萍，青山镇，白水镇", "何丽萍 青山镇 白水镇"],
  ["石桥乡\n杨帆\n白水镇\n陈静", "杨帆 陈静"],
  ["石桥乡 杨帆\n白水镇 钱卫东", "杨帆 钱卫东?"],
  ["县财政局、各乡镇长", "县财政局 青山镇 白水镇 石桥乡"],
  ["各乡镇乡镇长", "青山镇 白水镇 石桥乡"],
  ["各乡镇分管副镇长", "青山镇 白水镇 石桥乡"],
  ["各乡（镇）人民政府主要负责人", "青山镇 白水镇 石桥乡"],
  ["各乡镇（石桥乡除外）", "青山镇 白水镇"],
  ["各乡镇，石桥乡除外", "青山镇 白水镇"],
  ["除石桥乡外各乡镇党委书记", "青山镇 白水镇"],
  ["各乡镇（不含石桥乡、白水镇）各2人", "青山镇 青山镇"],
  ["各乡镇（石乔乡除外）", "各乡镇?"],
])("reads %j", async (text, expected) => {
  const { people, questions } = await paste(text)
  expect([...people.map(({ name }) => name), ...questions.map(({ name }) => `${name}?`)].join(" ")).toBe(expected)
})

it("holds a place for a unit above another unit's person, once that is confirmed", async () => {
  const names = "石桥乡\n何丽萍"
  const [{ key, candidates }] = (await paste(names)).questions
  const { eventId } = await office.hold({ names, day: "2027-03-10", answers: { [key]: candidates[0].personId } })
  expect(await unitPlaces(office.admin, eventId)).toMatchObject([{ unit: "石桥乡" }])
})

it("gives the owner of printed cards a task for a name, a replacement and its undo", async () => {
  const owners = { NOTICE: "", MATERIALS: "", NAME_CARDS: `person:${office.personIds[1]}` }
  const { eventId, meetingId } = await office.hold({ names: "县财政局2人", owners })
  accepted(await sendMeetingNotice(office.admin, { meetingId }, MONDAY))
  const [first, second] = await unitPlaces(office.admin, eventId)
  const give = async (participationId: string, text: string, replaces = "") =>
    accepted(await giveName(office.admin, { eventId, participationId, text, replaces }, MONDAY))
  await give(first.id, "高建平")
  accepted(await printMeetingPapers(office.admin, meetingId, { now: MONDAY, locale: "zh-CN" }))
  await give(second.id, "孙梅")
  await give(first.id, "周联", "高建平")
  const step = await db().step.findFirstOrThrow({ where: { eventId }, orderBy: { id: "desc" } })
  accepted(await undoOrRedo(office.admin, { eventId, stepId: String(step.id), redo: false }))
  const where = { eventId, oneOff: true, owner: { personId: office.personIds[1] } }
  const tasks = await db().task.findMany({ where, orderBy: { id: "asc" } })
  expect(tasks.map(({ title }) => title)).toEqual(["调整桌牌：座次变动（1 场会议，2 张）"])
})
