// @module-tag long
import { beforeAll, expect, it } from "vitest"
import { receiptRows } from "@/lib/core/notices/queries/receipts"
import { db } from "@/lib/platform/db"
import { plannedChain } from "@/lib/session/unit-receipts/queries/chain"
import { importChain } from "@/lib/session/unit-receipts/store/chain"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { copyInput } from "@/lib/workflows/by-hand/schema"
import { copySharedText, tickLines } from "@/lib/workflows/by-hand/store/tick"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { freshDatabase } from "@/tests/support/database"
import { accepted, MONDAY, refusalOf, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { pasteIntoTable, unitPlaces } from "@/tests/support/unit-table"

freshDatabase()

let office: SmallOffice
let otherRoomId: string
let nextDay = 10
let minutes = 0
const later = () => new Date(+MONDAY + ++minutes * 60_000)
beforeAll(async () => {
  office = await smallOffice("县政府办公室", ["何丽萍", "高建平", "杨帆"])
  otherRoomId = accepted(await addRoom(office.admin, { venue: "机关", layout: "回形", name: "五楼", capacity: 12 })).id
})

async function announce(form: object = {}) {
  const day = `2027-03-${nextDay++}`
  const { eventId, meetingId } = await office.hold({ day, ...form })
  accepted(await sendMeetingNotice(office.admin, { meetingId }, MONDAY))
  const matters = async (now = later()) => (await untoldFor(office.admin, now, eventId)).matters
  const untold = async (now?: Date) => (await matters(now)).flatMap(({ open }) => open.map(({ name }) => name)).sort()
  const copy = async () =>
    accepted(await copySharedText(office.admin, copyInput.parse({ round: (await matters())[0].round }), later()))
  async function paste(text: string) {
    const input = { eventId, noticeId: null, file: { name: "接龙.txt", bytes: Buffer.from(text) }, answers: {} }
    const { digest, counts } = accepted(await plannedChain(db(), office.admin, input)).preview
    expect(counts.error).toBe(0)
    return refusalOf(await importChain(office.admin, { ...input, digest }, later()))
  }
  const names = async () => (await unitPlaces(office.admin, eventId)).map(({ name }) => name)
  const toTable = (text: string, offered = 0) => pasteIntoTable(office.admin, eventId, text, offered, later())
  await copy()
  return { eventId, meetingId, day, untold, copy, paste, toTable, names }
}

it.each(["room", "time"])("only a new entry after the copy shows that a change of %s is known", async (what) => {
  const { eventId, meetingId, untold, copy, paste } = await announce()
  await paste("1. 何丽萍 参加")
  await office.correct(meetingId, what === "room" ? { roomId: otherRoomId } : { from: "08:30" }, later())
  await paste("1. 何丽萍 参加\n2. 高建平 参加")
  expect(await untold()).toEqual(["何丽萍", "杨帆", "高建平"])
  await copy()
  await paste("1. 何丽萍 参加\n2. 高建平 参加\n3. 杨帆 参加")
  expect(await untold()).toEqual(["何丽萍", "高建平"])
  const rows = await receiptRows(db(), eventId, null, false)
  expect(rows.filter(({ standing }) => standing === "attends")).toHaveLength(what === "room" ? 3 : 1)
  expect(rows.filter(({ acknowledged }) => acknowledged)).toMatchObject([{ name: "杨帆" }])
})

it("a reply counts for a new time that the group was told, although a private part of an earlier change waits", async () => {
  const { eventId, meetingId, untold, copy, paste } = await announce()
  const post = async () => {
    await copy()
    const [{ round }] = (await untoldFor(office.admin, later(), eventId)).matters
    accepted(await tickLines(office.admin, { round, how: "group", via: "" }, later()))
  }
  await post()
  await office.correct(meetingId, { agenda: "1. 预算调整（汇报人：高建平）" }, later())
  await post()
  await office.correct(meetingId, { from: "08:30" }, later())
  await post()
  expect(await untold()).toEqual(["高建平"])
  await paste("1. 何丽萍 参加\n2. 高建平 参加")
  const rows = await receiptRows(db(), eventId, null, false)
  expect(rows.filter(({ standing }) => standing === "attends")).toHaveLength(2)
})

it.each([
  "青山镇谭勇 收到",
  "青山镇 谭勇 收到，名单稍后报",
  "青山镇 收到",
  "青山镇 谭勇、彭慧 收到",
  "青山镇 参会人员稍后报",
])("%s tells the unit and leaves its place free", async (entry) => {
  const { untold, toTable, names } = await announce({ names: "青山镇1人" })
  await toTable(`1. ${entry}`)
  expect(await names()).toEqual([""])
  expect(await untold()).not.toContain("青山镇")
  for (const outcome of [1, 0]) expect(await toTable(`1. ${entry}\n2. 青山镇 收到，方军参加`)).toBe(outcome)
  expect(await names()).toEqual(["方军"])
})

it.each([
  ["曹阳 公安局 赵刚 局长", 0],
  ["公安局 局长出差，政委赵刚参加", 0],
  ["公安局局长请假，由副局长赵刚参加", 0],
])("%s gives the place to whoever comes", async (entry, offered) => {
  const { toTable, names } = await announce({ names: "县公安局1人" })
  await toTable(`1. ${entry}`, offered)
  expect(await names()).toEqual(["赵刚"])
  expect(await toTable(`1. ${entry}`)).toBe(0)
})

it("drops the notices of a meeting that is over", async () => {
  const { day, toTable, untold } = await announce({ names: "县财政局1人" })
  await toTable("1. 财政局 孙梅")
  await toTable("2. 周联代孙梅参加")
  expect(await untold(new Date(`${day}T11:00+08:00`))).toEqual(expect.arrayContaining(["孙梅", "杨帆"]))
  expect(await untold(new Date(`${day}T23:00+08:00`))).toEqual([])
})
