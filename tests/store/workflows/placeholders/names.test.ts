// @module-tag long
import { beforeAll, expect, it } from "vitest"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { receiptByToken } from "@/lib/core/accounts/store/receipt-links"
import { eventFor } from "@/lib/core/events/queries/access"
import { previewImport } from "@/lib/core/guest-list/queries/import-preview"
import { importEventPeople } from "@/lib/core/guest-list/store/import"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { createParticipant } from "@/lib/core/people/store/edit"
import { readRoll } from "@/lib/day/attendance/queries/roll"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { matterFor, untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf } from "@/lib/workflows/by-hand/queries/texts"
import { ownTextOf } from "@/lib/workflows/by-hand/store/own-text"
import { tickLines } from "@/lib/workflows/by-hand/store/tick"
import { holderAt, recordUnitRead } from "@/lib/workflows/personal-page/store"
import { loadLinkPlaces } from "@/lib/workflows/placeholders/queries/link-places"
import { loadReceiptOccasion } from "@/lib/workflows/placeholders/queries/unit-link"
import { giveName } from "@/lib/workflows/placeholders/store/give-name"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { noticePageData } from "@/lib/workflows/small-meetings/queries/notice"
import { formStart } from "@/lib/workflows/small-meetings/queries/start"
import { differsFrom } from "@/lib/workflows/small-meetings/rules/unsent"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { printMeetingPapers } from "@/lib/workflows/small-meetings/store/print"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { accepted, MONDAY, refusalOf, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { noticeRounds, pasteIntoTable, unitPlaces } from "@/tests/support/unit-table"

freshDatabase()

let office: SmallOffice
let day = 10
beforeAll(async () => {
  office = await smallOffice("县政府办公室", ["赵明"])
})

async function announced(names: string) {
  const { eventId, meetingId } = await office.hold({ names, day: `2027-03-${day++}` })
  accepted(await sendMeetingNotice(office.admin, { meetingId }, MONDAY))
  const ids = (await unitPlaces(office.admin, eventId)).map(({ id }) => id)
  const plan = async () => (await latestPublished(db(), eventId)).snapshot
  const published = async () => (await plan()).people.filter(({ id }) => ids.includes(id)).map(({ name }) => name)
  const give = (at: number, text: string, replaces = "", actor: Actor = office.admin) =>
    giveName(actor, { eventId, participationId: ids[at], text, replaces }, MONDAY)
  const token = async (at: number) => accepted(await linkTokensFor(office.admin, eventId, [ids[at]]))[0].path.slice(3)
  return { eventId, meetingId, ids, plan, published, give, token }
}

it("asks a unit once, and its link names only its own places", { tags: "ci" }, async () => {
  const { eventId, ids, give, token, published } = await announced(
    "县教育局2人 联系人 王芳 wang@example.org\n县审计局 待定",
  )
  const mails = await db().outboxMessage.findMany({ where: { payload: { path: ["eventId"], equals: eventId } } })
  expect(mails.map(({ payload }) => payload)).toMatchObject([
    { to: "wang@example.org", text: expect.stringContaining("报送 2 名") },
  ])
  const link = await token(0)
  const unit = async () => delegateByToken(link)
  expect(refusalOf(await give(2, "张立", "", await unit()))).toBe("not_allowed")
  accepted(await give(0, "张立 副局长", "", await unit()))
  expect(refusalOf(await give(0, "李文", "张立", await unit()))).toBe("not_allowed")
  accepted(await give(1, "李文", "", await unit()))
  expect(await unit()).toBeNull()
  expect(await published()).toEqual(["张立", "李文", "县审计局"])
  expect(await db().handMessage.count({ where: { participationId: ids[2] } })).toBe(1)
})

it("names, replaces, undoes and redoes in one seat, and tells nobody else", async () => {
  const { eventId, meetingId, ids, give, plan, token, published } = await announced("县财政局负责同志\n县民政局")
  const { seating } = await plan()
  const members = async () =>
    (await readRoll({ eventId, meetingId }, MONDAY)).people.filter(({ member }) => member).length
  expect(await members()).toBe(3)
  expect(refusalOf(await give(0, "周平、吴刚"))).toBe("given_name_several")
  expect(refusalOf(await give(0, "请假"))).toBe("given_name_is_leave")
  accepted(await give(0, "周平 局长 13800000001"))
  expect(await members()).toBe(3)
  const link = await token(0)
  await db().handMessage.updateMany({ where: { participationId: ids[0] }, data: { toldAt: MONDAY, how: "page" } })
  await db().participation.update({ where: { id: ids[0] }, data: { diet: "halal" } })
  const diet = async () => (await db().participation.findUnique({ where: { id: ids[0] } })).diet
  expect(refusalOf(await give(0, "吴刚"))).toBe("place_has_name")
  accepted(await give(0, "吴刚", "周平"))
  expect([await delegateByToken(link), await diet()]).toEqual([null, ""])
  expect(await db().handMessage.findMany({ where: { kind: "unit" } })).toMatchObject([
    { words: { body: expect.stringMatching(/3月\d+日.*无需参会/) } },
  ])
  const [first, second] = await db().step.findMany({ where: { eventId, area: "placeholders" }, orderBy: { id: "asc" } })
  for (const [step, redo, name, need] of [
    [second, false, "周平", "halal"],
    [first, false, "县财政局", ""],
    [first, true, "周平", "halal"],
  ] as const) {
    accepted(await undoOrRedo(office.admin, { eventId, stepId: String(step.id), redo }))
    expect([(await published())[0], await diet()]).toEqual([name, need])
  }
  expect((await plan()).seating).toEqual(seating)
  expect(await db().person.count({ where: { name: "县财政局" } })).toBe(0)
  expect(await db().noticeRecipient.count({ where: { notice: { eventId } } })).toBe(3)
  const { event } = await eventFor(office.admin, eventId)
  expect(differsFrom(await plan(), await draftPlan(db(), event))).toBe(false)
})

it("takes names from a chain, and keeps waiting places through a correction and a repeat", async () => {
  const { eventId, meetingId, published } = await announced("县水利局、县林业局2人\n列席：县统计局负责同志")
  await pasteIntoTable(office.admin, eventId, "#接龙\n1. 县水利局 孙涛 副局长\n2. 林业局 郑洁、冯军 参加")
  await office.correct(meetingId, { note: "请带材料" })
  expect(await published()).toEqual(["孙涛", "郑洁", "冯军", "县统计局"])
  const again = await office.hold({ ...(await formStart(office.admin, { after: meetingId })).form, day: "2027-03-30" })
  expect(await unitPlaces(office.admin, again.eventId)).toMatchObject(
    ["县水利局", "县林业局", "县林业局", "县统计局"].map((unit) => ({ unit, name: "" })),
  )
})

it("repeats a meeting with the units' places between the people, as they were asked for", async () => {
  await db().person.create({ data: { name: "何静" } })
  const { meetingId, give } = await announced("县农业局负责同志\n县文旅局 待定\n何静")
  accepted(await give(0, "高远 副局长 13800000009"))
  const { eventId } = await office.hold({
    ...(await formStart(office.admin, { after: meetingId })).form,
    day: "2027-03-31",
  })
  const listed = await db().participation.findMany({
    where: { eventId, category: "DEPUTY" },
    orderBy: { listNumber: "asc" },
    select: { person: true },
  })
  expect(listed.map(({ person }) => person.name + person.post + person.phone)).toEqual([
    "赵明副主任",
    "县农业局负责同志",
    "县文旅局",
    "何静",
  ])
})

it.each([
  [
    "姓名,单位,类别\n钱进,县商务局,列席\n待定,县科技局,列席\n,县司法局,列席\n,县司法局,列席",
    ["县司法局", "县司法局", "县科技局"],
  ],
  ["Ann Lee, Acme Ltd\nHarlow Trust, to be confirmed\nFenwick Ltd x2", ["Fenwick Ltd", "Fenwick Ltd", "Harlow Trust"]],
])("imports %j, and adds nothing when it comes again after a name", async (text, units) => {
  const { eventId } = await office.hold({ day: `2027-03-${day++}` })
  const importList = async (outcome: string) => {
    const input = { eventId, file: { name: "list.txt", bytes: Buffer.from(text) }, answers: {} }
    const { digest } = accepted(await previewImport(office.admin, input))
    expect(refusalOf(await importEventPeople(office.admin, { ...input, digest }))).toBe(outcome)
    return unitPlaces(office.admin, eventId)
  }
  const [first] = await importList("ok")
  accepted(await giveName(office.admin, { eventId, participationId: first.id, text: "Tom Reyes, Director" }, MONDAY))
  const places = await importList("nothing_to_import")
  expect(places.map(({ unit }) => unit).sort()).toEqual(units)
  expect(places.map(({ name }) => name)).toEqual(["Tom Reyes", "", ""])
})

it("holds a place from the form of one person", async () => {
  const { eventId } = await office.hold({ day: "2027-03-29" })
  accepted(
    await createParticipant(office.admin, { ...BLANK_PERSON, eventId, groupId: "", name: "TBC", unit: "Oakfield" }),
  )
  expect(await unitPlaces(office.admin, eventId)).toMatchObject([{ unit: "Oakfield", name: "" }])
})

it("takes a name as the reply of a unit that knows, and tells both people of a replacement", async () => {
  const { eventId, ids, give } = await announced("县应急局 待定\n县医保局2人\n县信访局 待定")
  const matters = async () => (await untoldFor(office.admin, MONDAY, eventId)).matters
  const untold = async () => (await matters()).flatMap(({ open }) => open.map(({ name }) => name)).sort()
  const [matter] = await matters()
  expect((await groupTextOf(matter)).text).toMatch(/县医保局2人.*单位、姓名、职务/s)
  accepted(await give(0, "马军"))
  accepted(await give(0, "何平", "马军"))
  expect(await untold()).toEqual(expect.arrayContaining(["何平", "马军"]))
  await db().handMessage.updateMany({ data: { toldAt: MONDAY, how: "group" } })
  accepted(await give(2, "卫东"))
  expect(await untold()).toEqual([])
  expect(await db().presence.count({ where: { participationId: ids[2], answer: "ATTEND" } })).toBe(1)
  accepted(await give(2, "韩梅", "卫东"))
  expect(await untold()).toEqual(["卫东", "韩梅"])
  expect(await db().presence.count({ where: { participationId: ids[2] } })).toBe(0)
  expect(await db().noticeRecipient.findMany({ where: { participationId: ids[2] } })).toMatchObject([{ readAt: null }])
  accepted(await give(2, "卫东", "韩梅"))
  expect(await untold()).toEqual(["卫东", "韩梅"])
  const round = (await noticeRounds(office.admin, eventId, ids)).get(ids[3])
  expect(accepted(await ownTextOf(office.admin, { round, participationId: ids[3] }, MONDAY))).toContain("/p/")
})

it("settles early names with one post of the notice to the group", async () => {
  const { eventId, ids, give } = await announced("县气象局 待定\n县供销社2人")
  const matters = async () => (await untoldFor(office.admin, MONDAY, eventId)).matters
  const [{ round }] = await matters()
  for (const [at, name] of ["唐宁", "宋佳", "袁野"].entries()) accepted(await give(at, name))
  expect(await matters()).toHaveLength(1)
  accepted(await give(2, "待定", "袁野"))
  const shown = await matterFor(office.admin, round, MONDAY)
  expect((await noticeRounds(office.admin, eventId, [ids[2]])).get(ids[2])).toBe(shown.round)
  accepted(await tickLines(office.admin, { round: shown.round, how: "group", via: "" }, MONDAY))
  expect(await matters()).toMatchObject([{ open: [{ name: "袁野" }] }])
  expect(await db().noticeRecipient.count({ where: { notice: { eventId }, readAt: null } })).toBe(0)
})

it("prints the unit with the name on the chart and the card", async () => {
  const { meetingId, give } = await announced("县档案局 待定\n县税务局 待定")
  accepted(await give(0, "欧阳兰"))
  const { bytes } = accepted(await printMeetingPapers(office.admin, meetingId, { now: MONDAY, locale: "zh-CN" }))
  const text = (await textInFile(Buffer.from(bytes))).replace(/\s/g, "")
  // The chart, both faces of the card, and the sign-in sheet.
  for (const unit of [/县档案局/g, /县税务局/g]) expect(text.match(unit), text).toHaveLength(4)
})

it("reads short units, namesakes and a unit's leave in a chain", async () => {
  const units = ["县发改局", "青山镇", "县人社局", "县市场监管局", "县审计局", "县生态环境局"]
  const { eventId, ids, give, published } = await announced(units.map((unit) => `${unit} 待定`).join("\n"))
  accepted(await give(0, "张伟"))
  await pasteIntoTable(
    office.admin,
    eventId,
    "1. 青山镇 张伟\n2. 褚红 人社局副局长\n3. 市监局 施亮 参加\n4. 审计局 请假\n5. 生态环境局 秦岚",
    2,
  )
  expect(await published()).toEqual(["张伟", "张伟", "褚红", "施亮", "县审计局", "秦岚"])
  expect(await db().presence.count({ where: { participationId: { in: ids }, answer: "ATTEND" } })).toBe(4)
})

it("leads with the time of a unit that is called for one item", async () => {
  const form = { day: "2027-03-28", from: "09:00", to: "11:00", agenda: "学习\n审计；列席：县审计局" }
  const { eventId, meetingId } = await office.hold(form)
  accepted(await sendMeetingNotice(office.admin, { meetingId }, MONDAY))
  const [{ id }] = await unitPlaces(office.admin, eventId)
  const round = (await noticeRounds(office.admin, eventId, [id])).get(id)
  const text = accepted(await ownTextOf(office.admin, { round, participationId: id }, MONDAY))
  expect(text).toMatch(/请于.*9:50到/)
  expect(text).not.toContain("9:00")
})

it("keeps the notice and the link after a unit's last name", async () => {
  const { eventId, meetingId, ids, give, token, plan } = await announced("县交通局2人\n县住建局 待定")
  const notice = async () => (await noticePageData(office.admin, await smallMeetingFor(office.admin, meetingId))).texts
  const [link, texts] = [await token(0), await notice()]
  const round = (await noticeRounds(office.admin, eventId, ids)).get(ids[0])
  const text = accepted(await ownTextOf(office.admin, { round, participationId: ids[0] }, MONDAY))
  expect(text).toMatch(/贵单位座位：.+、[\s\S]*贵单位专用/)
  for (const [at, name] of ["陆明", "江涛", "白雪"].entries()) accepted(await give(at, name))
  expect(await notice()).toEqual(texts)
  accepted(await give(1, "方华", "江涛"))
  const [{ seats }] = (await plan()).seating
  const receipt = await receiptByToken(link)
  expect(await loadLinkPlaces(receipt.actor, eventId, MONDAY)).toMatchObject(
    ["陆明", "方华"].map((name, at) => ({
      name,
      seat: { at: { label: seats.find(({ participationId }) => participationId === ids[at]).label } },
    })),
  )
  expect(await loadReceiptOccasion(receipt, MONDAY)).toMatchObject({
    hours: { from: expect.any(Date) },
    places: [expect.any(String)],
    notice: { body: expect.stringContaining("3月") },
  })
  expect(await delegateByToken(link)).toBeNull()
  await db().event.update({ where: { id: eventId }, data: { archivedAt: MONDAY } })
  expect(await receiptByToken(link)).toBeNull()
})

it("counts a unit as told by its page, unless the page is older than the notice", async () => {
  const { eventId, ids, token } = await announced("县商务局2人\n县司法局 待定")
  const holder = await holderAt(`/p/${await token(0)}`, MONDAY)
  const { createdAt } = await db().notice.findFirst({ where: { eventId } })
  for (const [offset, units] of [
    [-1000, ["县商务局", "县司法局"]],
    [1000, ["县司法局"]],
  ] as const) {
    await recordUnitRead(holder, eventId, new Date(createdAt.getTime() + offset))
    const lines = (await untoldFor(office.admin, MONDAY, eventId)).matters.flatMap(({ open }) => open)
    const waiting = lines.filter(({ participationId }) => ids.includes(participationId))
    expect(new Set(waiting.map(({ unit }) => unit))).toEqual(new Set(units))
  }
})
