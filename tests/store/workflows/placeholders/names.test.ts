import { beforeAll, expect, it } from "vitest"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { eventFor } from "@/lib/core/events/queries/access"
import { previewImport } from "@/lib/core/people/queries/import-preview"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { createParticipant } from "@/lib/core/people/store/edit"
import { importEventPeople } from "@/lib/core/people/store/import"
import { readRoll } from "@/lib/day/attendance/queries/roll"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { plannedChain } from "@/lib/session/unit-receipts/queries/chain"
import { loadUnitPlaces } from "@/lib/workflows/placeholders/queries"
import { giveName, importChainWithNames } from "@/lib/workflows/placeholders/store/give-name"
import { formStart } from "@/lib/workflows/small-meetings/queries/start"
import { differsFrom } from "@/lib/workflows/small-meetings/rules/unsent"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { freshDatabase } from "@/tests/support/database"
import { accepted, MONDAY, refusalOf, type SmallOffice, smallOffice } from "@/tests/support/small-office"

freshDatabase()

let office: SmallOffice
let day = 10
beforeAll(async () => {
  office = await smallOffice("县政府办公室", ["赵明"])
})

async function announced(names: string) {
  const { eventId, meetingId } = await office.hold({ names, day: `2027-03-${day++}` })
  accepted(await sendMeetingNotice(office.admin, { meetingId }, MONDAY))
  const ids = (await loadUnitPlaces(office.admin, eventId)).map(({ id }) => id)
  const plan = async () => (await latestPublished(db(), eventId)).snapshot
  const published = async () => (await plan()).people.filter(({ id }) => ids.includes(id)).map(({ name }) => name)
  const give = (at: number, text: string, replaces = "", actor: Actor = office.admin) =>
    giveName(actor, { eventId, participationId: ids[at], text, replaces }, MONDAY)
  const token = async (at: number) => accepted(await linkTokensFor(office.admin, eventId, [ids[at]]))[0].path.slice(3)
  return { eventId, meetingId, ids, plan, published, give, token }
}

it("asks a unit once, and its link names only its own places", async () => {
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
  expect(await members()).toBe(1)
  expect(refusalOf(await give(0, "周平、吴刚"))).toBe("given_name_unread")
  accepted(await give(0, "周平 局长 13800000001"))
  expect(await members()).toBe(2)
  const link = await token(0)
  await db().handMessage.updateMany({ where: { participationId: ids[0] }, data: { toldAt: MONDAY, how: "page" } })
  await db().participation.update({ where: { id: ids[0] }, data: { diet: "halal" } })
  const diet = async () => (await db().participation.findUnique({ where: { id: ids[0] } })).diet
  expect(refusalOf(await give(0, "吴刚"))).toBe("place_has_name")
  accepted(await give(0, "吴刚", "周平"))
  expect([await delegateByToken(link), await diet()]).toEqual([null, ""])
  expect(await db().handMessage.count({ where: { kind: "unit" } })).toBe(1)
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
  expect(await db().person.count({ where: { name: { in: ["吴刚", "县财政局"] } } })).toBe(0)
  expect(await db().noticeRecipient.count({ where: { notice: { eventId } } })).toBe(3)
  const { event } = await eventFor(office.admin, eventId)
  expect(differsFrom(await plan(), await draftPlan(db(), event))).toBe(false)
})

it("takes names from a chain, and keeps waiting places through a correction and a repeat", async () => {
  const { eventId, meetingId, published } = await announced("县水利局、县林业局2人\n列席：县统计局负责同志")
  const bytes = Buffer.from("#接龙\n1. 县水利局 孙涛 副局长\n2. 林业局 郑洁、冯军 参加")
  const input = { eventId, noticeId: null, file: { name: "接龙.txt", bytes }, answers: {} }
  const { digest } = accepted(await plannedChain(db(), office.admin, input)).preview
  accepted(await importChainWithNames(office.admin, { ...input, digest }, MONDAY))
  await office.correct(meetingId, { note: "请带材料" })
  expect(await published()).toEqual(["孙涛", "郑洁", "冯军", "县统计局"])
  const again = await office.hold({ ...(await formStart(office.admin, { after: meetingId })).form, day: "2027-03-30" })
  expect(await loadUnitPlaces(office.admin, again.eventId)).toMatchObject(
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
    orderBy: { rank: "asc" },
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
    return loadUnitPlaces(office.admin, eventId)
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
  expect(await loadUnitPlaces(office.admin, eventId)).toMatchObject([{ unit: "Oakfield", name: "" }])
})
