// @module-tag long
import { afterAll, beforeAll, expect, it, vi } from "vitest"
import { GET } from "@/app/p/[link]/unit/route"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { createParticipant } from "@/lib/core/people/store/edit"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { giveName } from "@/lib/workflows/placeholders/store/give-name"
import { previewMeeting } from "@/lib/workflows/small-meetings/queries/preview"
import { previewInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { approveSubstitute } from "@/tests/support/approve-substitute"
import { freshDatabase } from "@/tests/support/database"
import { accepted, MONDAY, refusalOf, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { pasteIntoTable, unitPlaces } from "@/tests/support/unit-table"

freshDatabase()

const HEADS = { 县应急管理局: "吴大江", 县生态环境局: "秦岚", 县水务局: "韩涛", 县教育局: "冯育才", 市教育局: "褚强" }
let office: SmallOffice
let nextDay = 10
beforeAll(async () => {
  vi.spyOn(clock, "now").mockReturnValue(MONDAY)
  office = await smallOffice("县政府办公室", ["高建国", "林海燕"])
  await db().person.createMany({ data: Object.entries(HEADS).map(([unit, name]) => ({ name, unit })) })
})
afterAll(() => {
  vi.restoreAllMocks()
})

const previewForm = async (form: object) =>
  accepted(
    await previewMeeting(
      office.admin,
      previewInput.parse({ day: "2027-03-09", endDay: "", from: "10:00", to: "11:30", roomId: office.roomId, ...form }),
      MONDAY,
    ),
  )

async function announce(names: string) {
  const day = `2027-03-${nextDay++}`
  const { eventId, meetingId } = await office.hold({ names, day, chair: office.personIds[0] })
  accepted(await sendMeetingNotice(office.admin, { meetingId }, MONDAY))
  const places = () => unitPlaces(office.admin, eventId)
  const [{ id }] = await places()
  const link = accepted(await linkTokensFor(office.admin, eventId, [id]))[0].path.slice(3)
  const page = async () =>
    (await GET(new Request(`http://localhost/p/${link}/unit`), { params: Promise.resolve({ link }) })).text()
  const give = async (text: string) =>
    accepted(await giveName(office.admin, { eventId, participationId: id, text }, MONDAY))
  const paste = (text: string, offered = 0) => pasteIntoTable(office.admin, eventId, text, offered)
  return { eventId, meetingId, id, day, places, page, give, paste }
}

it.each([
  ["财政局 周联 办公室主任（孙梅请假）", true],
  ["周联代孙梅参加", true],
  ["孙梅请假，周联参加", false],
])("hands a place over once for %s", async (entry, isNamedBefore) => {
  const { id, places, paste } = await announce("县财政局2人")
  if (isNamedBefore) await paste("1. 财政局 孙梅")
  for (const rows of [1, 0])
    expect(await paste(`1. 财政局 孙梅\n2. ${entry}`, entry.includes("（") ? rows : 0)).toBe(rows)
  expect((await places()).map(({ name }) => name).sort()).toEqual(["", "周联"])
  expect(await db().presence.findMany({ where: { participationId: id } })).toMatchObject([{ answer: "ATTEND" }])
})

it("reads a name that contains a unit's", async () => {
  const { places, paste } = await announce("青山镇 待定\n河口镇 待定")
  await paste("1. 青山镇 蒋青山镇长参加\n2. 河口镇 刘青山镇长")
  expect((await places()).map(({ name, post }) => `${name} ${post}`)).toEqual(["蒋青山 镇长", "刘青山 镇长"])
})

it("takes a short name for the directory's unit, and so sees its head's clash", async () => {
  const { day, places, paste } = await announce("县应急局")
  expect(await places()).toMatchObject([{ unit: "县应急管理局" }])
  await paste("1. 应急局 吴大江")
  expect(Object.values((await previewForm({ day, names: "应急局 吴大江" })).busy)).toEqual([["预算审查座谈会"]])
})

it("asks which of two units a short name means", async () => {
  const names = "教育局2人"
  const { questions, people } = await previewForm({ names })
  expect([questions.length, people]).toEqual([1, []])
  const answers = { [questions[0].key]: questions[0].candidates[1].personId }
  expect((await previewForm({ names, answers })).people).toMatchObject([{ name: "市教育局" }, { name: "市教育局" }])
  const { eventId } = await office.hold()
  const add = (unit: string) =>
    createParticipant(office.admin, { ...BLANK_PERSON, eventId, groupId: "", name: "待定", unit })
  expect(refusalOf(await add("教育局"))).toBe("unit_ambiguous")
  accepted(await add("应急局"))
  expect(await unitPlaces(office.admin, eventId)).toMatchObject([{ unit: "县应急管理局" }])
})

it("asks in a chain whether an unknown unit reports the directory's person", async () => {
  const { paste, page } = await announce("县环保局")
  await paste("1. 环保局 秦岚", 1)
  expect(await db().person.count({ where: { name: "秦岚" } })).toBe(1)
  expect(await page()).toContain("已报人员：秦岚")
})

it("shows a unit who is counted while a place waits, and later who stands in", async () => {
  const { eventId, id, places, give, page } = await announce("石桥乡2人")
  const [, other] = await places()
  accepted(await giveName(office.admin, { eventId, participationId: other.id, text: "蒋涛" }, MONDAY))
  expect(await page()).toMatch(/已报人员：蒋涛.*unit-places/s)
  await give("吴明")
  await approveSubstitute(office.admin, eventId, id, "钱进")
  expect(await page()).toContain("吴明（委托钱进出席）")
})

it("shows the clash of a reported namesake", async () => {
  const { day, give } = await announce("县水利局")
  await give("韩涛")
  expect(Object.values((await previewForm({ day, names: "县水务局 韩涛" })).busy)).toEqual([
    [expect.stringContaining("县水利局")],
  ])
})

it.each(["", "陆明"])("shows a unit that has reported %j the present chair, and then its removal", async (name) => {
  const { eventId, meetingId, id, give, page } = await announce("县住建局")
  if (name) await give(name)
  await office.correct(meetingId, { chair: office.personIds[1] })
  expect((await page()).match(/主持：.../g)).toEqual(["主持：林海燕"])
  expect(await page()).not.toMatch(/tab=notices|←|无需参加/)
  const { personId } = await db().participation.findFirst({ where: { id, eventId } })
  await office.correct(meetingId, { without: [personId] })
  expect(await page()).toContain("贵单位无需参加")
  expect(await page()).not.toMatch(/第二会议室|报齐/)
})

it("offers times that leave room to arrive early", async () => {
  const { day } = await announce("县审计局")
  const { slot, offers } = await previewForm({ day, to: "11:00" })
  expect(offers.map(({ from }) => from - slot.from)).toEqual([-90, 120])
})
