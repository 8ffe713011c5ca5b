// @module-tag long
import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { directorySheet } from "@/lib/core/directory/queries/export"
import { previewPeople } from "@/lib/core/directory/queries/import-people"
import { unitGroupsFor } from "@/lib/core/directory/queries/unit-groups"
import { unitFor, unitsFor } from "@/lib/core/directory/queries/units"
import { directoryView, unitGroupInput, unitInput } from "@/lib/core/directory/schema/inputs"
import { importPeople } from "@/lib/core/directory/store/import-people"
import { mergePersons, splitPersons } from "@/lib/core/directory/store/merge"
import { deleteUnitGroup, saveUnitGroup } from "@/lib/core/directory/store/unit-groups"
import { deleteUnit, mergeUnits, saveUnit } from "@/lib/core/directory/store/units"
import { deleteUnusedPersons } from "@/lib/core/directory/store/unused"
import { openOffice } from "@/lib/core/events/store/office"
import { openQuestions, writtenBy } from "@/lib/core/imports/schema/preview"
import { loadUnitNames } from "@/lib/core/people/queries/placeholders"
import { leaderOrderOn } from "@/lib/core/rank/queries/leaders"
import { db } from "@/lib/platform/db"
import { seatingSituations } from "@/lib/seating/queries/situation"
import { topTableSeats } from "@/lib/seating/rules/top-table"
import { callListFor } from "@/lib/session/unit-receipts/queries/calls"
import { callInput } from "@/lib/session/unit-receipts/schema"
import { recordCall } from "@/lib/session/unit-receipts/store/calls"
import { eraseUnlisted } from "@/lib/workflows/privacy/store/erase"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { freshDatabase } from "@/tests/support/database"
import { CHINESE_COMPANY, pretendProfile } from "@/tests/support/office-profile"
import { expectWayBack } from "@/tests/support/row-steps"
import { accepted, MONDAY, refusalOf, smallOffice } from "@/tests/support/small-office"
import { makeUser } from "@/tests/support/users"
import { sheetOf } from "./office"

freshDatabase({ forEachTest: true })

const BOOK = { name: "通讯录.xlsx", bytes: readFileSync("tests/fixtures/lists/district-phone-book.xlsx") }
const LEADERS = ["周建国", "李明华", "王芳", "赵铁军", "陈晓东", "欧阳文静", "孙立新"]

async function governmentOffice() {
  const profile = { ...CHINESE_COMPANY, organisation: "public" }
  pretendProfile(profile)
  const office = await smallOffice("临江区人民政府办公室", [])
  await db().officeSettings.updateMany({ data: { settings: { name: "临江区人民政府办公室", ...profile } } })
  await openOffice()
  return office
}
const previewOf = async (actor, file) => accepted(await previewPeople(actor, { file, answers: {} }))
const importBook = async (actor, file = BOOK) =>
  importPeople(actor, { file, answers: {}, digest: (await previewOf(actor, file)).digest })
const leaderNames = async () => (await leaderOrderOn("2027-03-01")).leaders.map(({ name }) => name)
const idOf = async (name: string) => (await db().person.findFirstOrThrow({ where: { name } })).id
const saveGroup = (actor, input) => saveUnitGroup(actor, unitGroupInput.parse(input))

test("one import gives units, heads, liaisons and leaders in the book's order, once, and can be taken back", async () => {
  const { admin } = await governmentOffice()
  const preview = await previewOf(admin, BOOK)
  expect(openQuestions(preview)).toEqual([])
  expect(preview.notes).toContainEqual({ code: "unit_roles", data: { units: 30, heads: 30, liaisons: 30 } })
  expect(preview.notes).toContainEqual({ code: "leader_order", data: { count: 7, names: { list: LEADERS } } })
  expect(writtenBy(preview)).toBe(71)
  await expectWayBack(admin, [() => importBook(admin)])

  const names = (await unitsFor(admin)).map(({ name }) => name)
  expect([...names.slice(0, 2), ...names.slice(28)]).toEqual([
    "区发展和改革局",
    "区教育局",
    "白沙镇",
    "石桥乡",
    "区政府办",
  ])
  expect(await loadUnitNames(db(), admin)).toEqual(names)
  expect(
    await db().unit.findUnique({ where: { name: "区公安分局" }, include: { head: true, liaison: true } }),
  ).toMatchObject({
    head: {
      name: "吴刚",
      post: "政委",
      phone: "13900020004",
      keptColumns: [{ heading: "值班电话", text: "88620003" }],
    },
    liaison: { name: "杜鹃", unit: "区公安分局", post: "", phone: "13900030004" },
  })
  expect(await db().person.findFirst({ where: { name: "许文" } })).toMatchObject({
    keptColumns: [{ heading: "科室", text: "会务科" }],
  })
  const order = await leaderOrderOn("2027-03-01")
  expect([order.state, order.leaders[0].post]).toEqual(["confirmed", "区委副书记、区长"])
  expect(await leaderNames()).toEqual(LEADERS)
  expect((await previewOf(admin, BOOK)).counts.unchanged).toBe(41)
  expect(refusalOf(await importBook(admin))).toBe("nothing_to_import")
})

test("a later list changes only what it says, and a congress's leaders are not the government's", async () => {
  const { admin } = await governmentOffice()
  accepted(await importBook(admin))
  await expectWayBack(admin, [
    () => importBook(admin, sheetOf("单位,负责人,联络员,手机\n区教育局,,钱小慧,13900050001\n区发展和改革局,刘志强,,")),
    () =>
      importBook(
        admin,
        sheetOf("区政府领导\n序号,姓名,手机\n1,陈晓东,13900010005\n2,高峰,13900050002\n3,赵铁军,13900010004"),
      ),
    () => importBook(admin, sheetOf("姓名,单位,职务\n郑海,区人大常委会,主任")),
  ])
  expect((await unitsFor(admin)).slice(0, 3)).toMatchObject([
    { name: "区教育局", head: { name: "杨丽萍" }, liaison: { name: "钱小慧" } },
    { name: "区发展和改革局", liaison: { name: "蒋婷" } },
    { name: "区工业和信息化局" },
  ])
  expect(await leaderNames()).toEqual(["周建国", "李明华", "王芳", "陈晓东", "高峰", "赵铁军", "欧阳文静", "孙立新"])
})

test("a clerk's import sets the units, and says that it leaves the leaders unranked", { tags: "ci" }, async () => {
  await governmentOffice()
  const clerk = await makeUser("clerk", "CLERK")
  expect((await previewOf(clerk, BOOK)).notes).toContainEqual({ code: "leaders_not_ranked" })
  accepted(await importBook(clerk))
  expect((await unitFor(clerk, "石桥乡")).head.name).toBe("于桥生")
  expect(await leaderNames()).toEqual([])
})

test("a meeting lists the leaders first in the book's order, and seats them at its top table", async () => {
  const { admin, hold } = await governmentOffice()
  accepted(await importBook(admin))
  const room = accepted(await addRoom(admin, { venue: "机关", layout: "课桌式", name: "大会议室", capacity: 60 }))
  const personIds = await Promise.all(["孙立新", "赵铁军", "周建国", "李明华"].map(idOf))
  const { eventId } = await hold({ roomId: room.id, personIds, names: "区财政局2人" })
  const listed = await db().participation.findMany({
    where: { eventId },
    orderBy: { listNumber: "asc" },
    include: { person: true },
  })
  const inOrder = ["周建国", "李明华", "赵铁军", "孙立新"]
  expect(listed.map(({ person }) => person.name)).toEqual([...inOrder, "区财政局", "区财政局"])
  const [{ hall, plan }] = await seatingSituations(eventId, null)
  const top = topTableSeats(hall.geometry)
  const atTop = plan.seats.filter(({ seatId }) => top.has(seatId)).map(({ participationId }) => participationId)
  expect(listed.filter(({ id }) => atTop.includes(id)).map(({ person }) => person.name)).toEqual(inOrder)
})

test("the list of calls has a unit once, with its liaison, and what the unit says holds for all its places", async () => {
  const { admin, hold } = await governmentOffice()
  accepted(await importBook(admin))
  const { eventId, meetingId } = await hold({ personIds: [await idOf("周建国")], names: "区财政局2人\n区教育局1人" })
  accepted(await sendMeetingNotice(admin, { meetingId }, MONDAY))
  const unitRows = async () => (await callListFor(admin, eventId, null, MONDAY)).rows.filter(({ awaited }) => awaited)
  const rows = await unitRows()
  expect(rows).toMatchObject([
    { name: "区财政局", phone: "13900030007", awaited: { liaison: "苏娜", places: 2 } },
    { name: "区教育局", phone: "13900030002", awaited: { liaison: "蔡敏", places: 1 } },
  ])
  for (const result of ["calling", "leave"])
    accepted(
      await recordCall(
        admin,
        callInput.parse({ eventId, recipientId: rows[0].recipientId, result, note: "迎检" }),
        MONDAY,
      ),
    )
  expect(await db().auditEntry.count({ where: { action: "people.reveal", subjectTitle: "苏娜" } })).toBe(1)
  expect((await unitRows()).map(({ name }) => name)).toEqual(["区教育局"])
})

test("groups are filled, renamed and deleted with undo, and follow their units", async () => {
  const { admin } = await governmentOffice()
  accepted(await importBook(admin))
  expect(await saveGroup(admin, { name: "安委会", pasted: "区发改局、区海洋局" })).toMatchObject({
    refusal: { code: "units_not_found", names: "区海洋局" },
  })
  const groupId = async () => (await db().unitGroup.findFirstOrThrow({ where: { name: { startsWith: "安委会" } } })).id
  await expectWayBack(admin, [
    () => saveUnit(admin, unitInput.parse({ name: "区档案馆" })),
    () => saveGroup(admin, { name: "安委会", units: ["青山镇"] }),
    async () =>
      saveGroup(admin, {
        groupId: await groupId(),
        name: "安委会成员单位",
        units: ["白沙镇", "青山镇"],
        pasted: "区发改局、青山镇、区档案馆",
      }),
    () => saveGroup(admin, { name: "各镇", units: ["白沙镇"] }),
    () => saveUnit(admin, unitInput.parse({ before: "区发展和改革局", name: "区发改委" })),
    () => mergeUnits(admin, { kept: "青山镇", gone: "白沙镇" }, MONDAY),
    () => deleteUnit(admin, { name: "区档案馆" }),
  ])
  expect(await unitGroupsFor(admin)).toMatchObject([
    { name: "安委会成员单位", units: ["青山镇", "区发改委"] },
    { name: "各镇", units: ["青山镇"] },
  ])
  const { rows } = await directorySheet(admin, "units", directoryView.parse({ q: "青山镇" }), MONDAY, "zh-CN")
  expect(rows[0].slice(-3)).toEqual(["付强", "袁青松", "安委会成员单位、各镇"])
  expect(refusalOf(await saveGroup(admin, { name: "各镇" }))).toBe("unit_group_known")
  await expectWayBack(admin, [async () => deleteUnitGroup(admin, { groupId: await groupId() })])
})

test("units that a colleague does not see stay hidden in a group, and stay in it", { tags: "ci" }, async () => {
  await governmentOffice()
  const [owner, colleague] = [await makeUser("owner", "ORGANISER"), await makeUser("colleague", "CLERK")]
  accepted(await saveUnit(owner, unitInput.parse({ name: "区保密局" })))
  const { groupId } = accepted(await saveGroup(owner, { name: "专班", units: ["区保密局"] }))
  expect(await unitGroupsFor(colleague)).toEqual([])
  expect(refusalOf(await saveGroup(colleague, { groupId, name: "其他" }))).toBe("no_such_unit_group")
  accepted(await saveUnit(colleague, unitInput.parse({ name: "区档案馆" })))
  const admin = await makeUser("chief", "ADMINISTRATOR")
  accepted(await saveGroup(admin, { groupId, name: "专班", units: ["区保密局", "区档案馆"] }))
  expect(await unitGroupsFor(colleague)).toEqual([{ id: groupId, name: "专班", units: ["区档案馆"] }])
  expect(refusalOf(await saveGroup(colleague, { name: "其他", units: ["区保密局"] }))).toBe("no_such_unit")
  expect(refusalOf(await deleteUnitGroup(colleague, { groupId }))).toBe("unit_group_shared")
  accepted(await saveGroup(colleague, { groupId, name: "工作专班" }))
  expect(await unitGroupsFor(owner)).toMatchObject([{ name: "工作专班", units: ["区保密局"] }])
  expect(refusalOf(await saveGroup(await makeUser("door", "DOOR"), { name: "门岗" }))).toBe("not_allowed")
})

test("a head is edited, outlasts a sweep, follows merges of people and units, and goes with an erasure", {
  tags: "ci",
}, async () => {
  const { admin } = await governmentOffice()
  const [first, second] = await db().person.createManyAndReturn({ data: [{ name: "马文斌" }, { name: "马文彬" }] })
  const headOf = async (unit: string) => (await unitFor(admin, unit)).head?.name
  accepted(await saveUnit(admin, unitInput.parse({ name: "财政局", headIds: [first.id] })))
  accepted(await saveUnit(admin, unitInput.parse({ before: "财政局", name: "财政局", shortName: "财政" })))
  await deleteUnusedPersons(db(), [first.id])
  accepted(await saveUnit(admin, unitInput.parse({ name: "区财政局" })))
  accepted(await mergeUnits(admin, { kept: "区财政局", gone: "财政局" }, MONDAY))
  expect(await headOf("区财政局")).toBe("马文斌")
  accepted(await mergePersons(admin, { keptId: second.id, goneIds: [first.id] }, MONDAY))
  expect(await headOf("区财政局")).toBe("马文彬")
  accepted(await splitPersons(admin, { mergeId: (await db().personMerge.findFirstOrThrow()).id }, MONDAY))
  expect(await headOf("区财政局")).toBe("马文斌")
  accepted(await eraseUnlisted(admin, { personId: first.id }))
  expect(await headOf("区财政局")).toBeUndefined()
  expect(JSON.stringify(await db().auditEntry.findMany({ select: { before: true, after: true } }))).not.toContain(
    "马文斌",
  )
  accepted(await saveUnit(admin, unitInput.parse({ before: "区财政局", name: "区财政局", headIds: [second.id] })))
  accepted(await saveUnit(admin, unitInput.parse({ before: "区财政局", name: "区财政局", headIds: [] })))
  expect(await headOf("区财政局")).toBeUndefined()
})
