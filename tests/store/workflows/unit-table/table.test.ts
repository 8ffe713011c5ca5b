// @module-tag long
import { beforeAll, expect, it } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { loadParagraph } from "@/lib/workflows/placeholders/queries/places"
import { countPlaces } from "@/lib/workflows/placeholders/rules/count-places"
import type { PlaceChange } from "@/lib/workflows/placeholders/schema/changes"
import { formStart } from "@/lib/workflows/small-meetings/queries/start"
import { isNoticeOutdated } from "@/lib/workflows/small-meetings/queries/unsent"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import {
  loadOpenParagraph,
  readPastedPlaces,
  readReplyForm,
  readTypedName,
} from "@/lib/workflows/unit-table/queries/read"
import { loadUnitTable } from "@/lib/workflows/unit-table/queries/table"
import { changePlaces } from "@/lib/workflows/unit-table/store/change"
import { checkInPlaces } from "@/lib/workflows/unit-table/store/check-in"
import { freshDatabase } from "@/tests/support/database"
import { newestStep, turnStep } from "@/tests/support/row-steps"
import { accepted, MONDAY, refusalOf, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { CHAIN, CHAT, DISTRICT, LATER_CHAIN, PARAGRAPH } from "@/tests/support/unit-office"
import { pasteIntoTable } from "@/tests/support/unit-table"
import { makeUser } from "@/tests/support/users"
import { wordFile } from "@/tests/support/word-file"

freshDatabase()

let office: SmallOffice
let roomId: string
let nextDay = 10
beforeAll(async () => {
  office = await smallOffice("临江区政府办公室", [])
  roomId = accepted(await addRoom(office.admin, { venue: "机关", layout: "课桌式", name: "大会议室", capacity: 80 })).id
  const ids = new Map<string, string>()
  for (const { id, ...data } of DISTRICT.people)
    ids.set(id, (await db().person.create({ data: { ...data, keptFor: "" } })).id)
  for (const { name, headId, liaisonId } of DISTRICT.units)
    await db().unit.create({ data: { name, headId: ids.get(headId), liaisonId: ids.get(liaisonId) } })
})

async function call(names = PARAGRAPH, agenda = "") {
  const day = `2027-03-${nextDay++}`
  const { eventId, meetingId } = await office.hold({ names, agenda, day, roomId, asListed: true })
  accepted(await sendMeetingNotice(office.admin, { meetingId }, MONDAY))
  const { event } = await eventFor(office.admin, eventId)
  const table = (now = MONDAY) => loadUnitTable(office.admin, eventId, now)
  const rowsOf = async (unit: string) => (await table()).rows.filter((row) => row.unit === unit)
  const change = (...changes: PlaceChange[]) => editPlan(changePlaces)(office.admin, { eventId, changes }, MONDAY)
  const place = async (unit: string, at = 0) => {
    const { id, name } = (await rowsOf(unit))[at]
    return { id, was: name }
  }
  const paste = (text: string, offered = 0) => pasteIntoTable(office.admin, eventId, text, offered)
  return { eventId, meetingId, event, day, table, rowsOf, change, place, paste }
}

const newUnit = (unit: string): PlaceChange => ({
  kind: "add",
  unit,
  askedFor: "负责人",
  isObserver: false,
  person: null,
  byName: false,
})

it("takes a meeting from its paragraph through three days of replies to the count of absences", async () => {
  const { eventId, event, day, table, rowsOf, paste } = await call()
  expect(countPlaces((await table()).rows)).toMatchObject({ expected: 40, named: 5, unnamed: 35 })
  expect(await loadParagraph(db(), event)).toEqual({ text: PARAGRAPH, differs: false })
  expect(await loadOpenParagraph(office.admin, await table(), MONDAY)).toBeNull()
  const seats = (await table()).rows.map(({ seat }) => seat)
  await paste(CHAIN, 1)
  await paste(CHAT, 1)
  expect(await rowsOf("区财政局")).toMatchObject([
    {
      name: "钱进",
      post: "副局长",
      state: "substitute",
      inPlaceOf: "马文斌",
      reason: "在市里开会",
      liaison: { name: "苏娜" },
    },
  ])
  expect((await table()).rows.map(({ seat }) => seat)).toEqual(seats)
  expect([await isNoticeOutdated(event), (await loadParagraph(db(), event)).differs]).toEqual([false, false])
  await paste(LATER_CHAIN.replace("24. 司法局 朱正义\n", ""), 2)
  expect(await paste(LATER_CHAIN.replace("24. 司法局 朱正义\n", ""))).toBe(0)
  expect((await rowsOf("青山镇")).map(({ name }) => name)).toEqual(["袁青松", "乔峰"])
  expect(await db().person.count({ where: { name: { in: ["方圆", "高建设", "高建社"] } } })).toBe(2)
  const { rows } = await table()
  expect(countPlaces(rows)).toMatchObject({ expected: 40, leave: 1, unnamed: 5, substitutes: 1 })

  const during = new Date(`${day}T10:30+08:00`)
  const missing = [...rows.filter(({ state }) => state === "unnamed").slice(0, 2), rows[6]]
  const ids = rows
    .filter((row) => row.state !== "leave" && row !== missing[0] && row !== missing[1])
    .map(({ id }) => id)
  accepted(await checkInPlaces(office.admin, { eventId, ids, isPresent: true }, during))
  accepted(await checkInPlaces(office.admin, { eventId, ids: [missing[2].id], isPresent: false }, during))
  expect(countPlaces((await table(during)).rows)).toMatchObject({ present: 36, absent: 0 })
  expect(countPlaces((await table(new Date(`${day}T12:00+08:00`))).rows)).toMatchObject({
    expected: 40,
    present: 36,
    leave: 1,
    absent: 3,
  })
})

it("reads a reply form in Word whose unit stands above its table", async () => {
  const { eventId, rowsOf, paste } = await call("各乡镇主要负责人和分管负责人")
  const bytes = wordFile([
    "参会回执",
    "填报单位（盖章）：白沙镇人民政府",
    ["姓名", "职务", "联系电话"],
    ["尹力", "副镇长", "13900050002"],
  ])
  await paste(accepted(await readReplyForm(office.admin, eventId, { name: "回执.docx", bytes })))
  expect((await rowsOf("白沙镇")).map(({ name }) => name)).toEqual(["", "尹力"])
  expect(await db().person.findFirst({ where: { name: "尹力" } })).toMatchObject({
    unit: "白沙镇",
    phone: "13900050002",
  })
})

it("leaves no second person and tells nobody when a misspelled name is corrected", async () => {
  const { eventId, change, place } = await call("区市场监管局、区商务局负责人")
  const named = (name: string) => ({ person: { personId: null, name, post: "" }, inPlaceOf: "", reason: "" })
  accepted(await change({ kind: "name", ...(await place("区市场监督管理局")), ...named("冯卫冬") }))
  const { id } = await place("区市场监督管理局")
  accepted(
    await change(accepted(await readTypedName(office.admin, { eventId, id, text: "冯卫东" }, MONDAY)).options[0]),
  )
  expect(await db().person.count({ where: { name: { startsWith: "冯卫" } } })).toBe(1)
  expect(
    await db().handMessage.count({ where: { kind: "unit", words: { path: ["body"], string_contains: "3月12日" } } }),
  ).toBe(0)
})

it("keeps the doubtful words of a new meeting's paragraph for the table", async () => {
  const { table, paste, event } = await call("区财政局、市监局及有关企业负责人", "学习\n审计（汇报单位：区审计局）")
  const { text, reading } = await loadOpenParagraph(office.admin, await table(), MONDAY)
  expect(reading.proposals).toMatchObject([
    { doubt: "unit", options: [{ unit: "区市场监督管理局", askedFor: "负责人" }, { unit: "市监局" }] },
  ])
  await paste(text, 1)
  expect(await loadOpenParagraph(office.admin, await table(), MONDAY)).toBeNull()
  expect(await loadParagraph(db(), event)).toEqual({ text, differs: false })
})

it("lists a unit that had to be confirmed where the paragraph names it", async () => {
  const { table, change } = await call("区财政局、市监局、区教育局负责人")
  const { reading } = await loadOpenParagraph(office.admin, await table(), MONDAY)
  accepted(await change(reading.proposals[0].options[0]))
  const units = (await table()).rows.filter(({ isUnitPlace }) => isUnitPlace).map(({ unit }) => unit)
  expect(units).toEqual(["区财政局", "区市场监督管理局", "区教育局"])
})

it("repeats the paragraph with the meeting", async () => {
  const { meetingId } = await call()
  const start = await formStart(office.admin, { after: meetingId })
  const { eventId } = await office.hold({ ...start.form, after: start.after, day: "2027-04-01" })
  expect(await loadParagraph(db(), { id: eventId, kind: "meeting" })).toEqual({ text: PARAGRAPH, differs: false })
})

it("seats an added unit, tells it alone, and says that the paragraph differs", async () => {
  const { eventId, event, day, table, rowsOf, change, place } = await call(
    "区财政局、区教育局负责人",
    "一、通报情况（区财政局汇报）",
  )
  const recipients = () => db().noticeRecipient.findMany({ where: { notice: { eventId } }, orderBy: { id: "asc" } })
  const before = (await recipients()).length
  accepted(await change(newUnit("区审计局"), { kind: "leave", ...(await place("区教育局")), reason: "出差" }))
  const [added] = await rowsOf("区审计局")
  expect(added).toMatchObject({ askedFor: "负责人", state: "unnamed", seat: expect.any(Object) })
  expect((await recipients()).slice(before).map(({ participationId }) => participationId)).not.toContain(
    (await place("区财政局")).id,
  )
  expect((await recipients()).map(({ participationId }) => participationId)).toContain(added.id)
  expect([await isNoticeOutdated(event), (await loadParagraph(db(), event)).differs]).toEqual([false, true])
  accepted(await change({ kind: "remove", ...(await place("区教育局")) }))
  expect((await table()).differences).toEqual({ onlyInTable: ["区审计局负责人"], onlyInText: ["区教育局负责人"] })
  accepted(
    await checkInPlaces(office.admin, { eventId, ids: [added.id], isPresent: true }, new Date(`${day}T10:00+08:00`)),
  )
})

it("takes somebody else in the head's place for a substitute, also after the place was ticked", async () => {
  const { eventId, day, rowsOf, paste, place } = await call(
    "区财政局、区教育局、区民政局主要负责同志；青山镇镇长、分管副镇长",
  )
  await paste("财政局 马文斌\n教育局 周联 副局长\n民政局 何俊 党组书记\n青山镇 苗芳 副镇长、乔峰 副镇长")
  const { id } = await place("区财政局")
  accepted(await checkInPlaces(office.admin, { eventId, ids: [id], isPresent: true }, new Date(`${day}T10:00+08:00`)))
  await paste("财政局改为钱进")
  const rows = (await Promise.all(["区财政局", "区教育局", "区民政局", "青山镇"].map(rowsOf))).flat()
  expect(rows.map(({ inPlaceOf }) => inPlaceOf)).toEqual(["马文斌", "杨丽萍", "", "袁青松", ""])
  expect(rows[0]).toMatchObject({ name: "钱进", state: "present" })
})

it("never takes the head for a substitute, and names somebody whose own row was removed", async () => {
  const { event, rowsOf, paste, change, place } = await call("区民政局、区教育局主要负责同志")
  await paste("民政局徐红梅请假，副局长周洁参加\n教育局 周联 副局长")
  await paste("民政局徐红梅局长本人参加，周洁不去了")
  expect(await rowsOf("区民政局")).toMatchObject([{ name: "徐红梅", state: "named", inPlaceOf: "" }])
  const person = { personId: null, name: "杨丽萍", post: "" }
  accepted(await change({ ...newUnit("区教育局"), person }))
  accepted(await change({ kind: "remove", ...(await place("区教育局", 1)) }))
  accepted(await change({ kind: "name", ...(await place("区教育局")), person, inPlaceOf: "周联", reason: "" }))
  expect(await rowsOf("区教育局")).toMatchObject([{ name: "杨丽萍", state: "named" }])
  expect(await isNoticeOutdated(event)).toBe(false)
})

type Called = Awaited<ReturnType<typeof call>>
it.each<[string, (called: Called) => Promise<unknown>]>([
  ["a paste", ({ paste }) => paste("1. 教育局 杨丽萍\n2. 民政局 请假\n3. 财政局 马文斌换成钱进")],
  ["a new unit with its name", ({ paste }) => paste("1. 司法局 朱正义", 1)],
  [
    "a removed row",
    async ({ change, place }) => accepted(await change({ kind: "remove", ...(await place("区教育局")) })),
  ],
  [
    "another requirement",
    async ({ change, place }) =>
      accepted(await change({ kind: "ask", ...(await place("区教育局")), askedFor: "局长" })),
  ],
  [
    "a substitution",
    async ({ change, place }) =>
      accepted(await change({ kind: "substitute", ...(await place("区财政局")), inPlaceOf: "张三", reason: "" })),
  ],
])("undoes and redoes %s", async (_, work) => {
  const called = await call("区财政局、区教育局、区民政局负责人")
  await called.paste("1. 财政局 马文斌")
  const state = async () => ({
    rows: (await called.table()).rows.map(({ seat, ...row }) => ({
      ...row,
      isSeated: row.state === "leave" || seat !== null,
    })),
    lines: await db().pastedLine.count({ where: { eventId: called.eventId } }),
  })
  const before = await state()
  await work(called)
  const after = await state()
  expect(after.rows).not.toEqual(before.rows)
  const step = await newestStep()
  accepted(await turnStep(office.admin, step))
  expect(await state()).toEqual(before)
  accepted(await turnStep(office.admin, step, true))
  expect(await state()).toEqual(after)
})

it("ends a place's leave when it is named after all", async () => {
  const { rowsOf, change, place, paste } = await call("区财政局、区教育局负责人")
  accepted(await change({ kind: "leave", ...(await place("区财政局")), reason: "" }))
  expect(await rowsOf("区财政局")).toMatchObject([{ state: "leave" }])
  const participationId = (await place("区财政局")).id
  const leave = await db().presence.findFirst({ where: { participationId, answer: "LEAVE", endedAt: null } })
  expect(leave).toMatchObject({ decidedByName: "", enteredByName: leave.saidByName })
  await paste("财政局 马文斌", 1)
  expect(await rowsOf("区财政局")).toMatchObject([{ state: "named", name: "马文斌", seat: expect.any(Object) }])
})

it("saves nothing of a paste when a colleague has changed one of its rows", async () => {
  const { eventId, rowsOf, change, paste } = await call("区财政局、区教育局负责人")
  const { proposals } = accepted(
    await readPastedPlaces(office.admin, { eventId, text: "教育局 杨丽萍\n财政局 马文斌" }, MONDAY),
  )
  await paste("财政局 钱进 副局长")
  expect(refusalOf(await change(...proposals.map(({ options }) => options[0])))).toBe("place_changed")
  expect(await rowsOf("区教育局")).toMatchObject([{ name: "" }])
})

it("reads another meeting's row, and a stranger's meeting, as not found", { tags: "ci" }, async () => {
  const [own, other] = [await call("区财政局、区教育局负责人"), await call("区财政局、区教育局负责人")]
  expect(refusalOf(await own.change({ kind: "remove", ...(await other.place("区财政局")) }))).toBe("no_such_person")
  const stranger = await makeUser("外人", "ORGANISER")
  const { eventId } = own
  expect(await loadUnitTable(stranger, eventId, MONDAY)).toBeNull()
  expect(refusalOf(await readPastedPlaces(stranger, { eventId, text: "财政局 马文斌" }, MONDAY))).toBe("no_such_event")
  expect(refusalOf(await changePlaces(stranger, { eventId, changes: [newUnit("区审计局")] }, MONDAY))).toBe(
    "no_such_event",
  )
  expect(refusalOf(await readPastedPlaces(office.admin, { eventId, text: "收到\n".repeat(1001) }, MONDAY))).toBe(
    "paste_too_long",
  )
})
