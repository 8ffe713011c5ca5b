// @module-tag long
import { afterAll, beforeAll, expect, it, vi } from "vitest"
import { POST } from "@/app/p/[link]/forms/[form]/route"
import { GET } from "@/app/p/[link]/unit/route"
import { GET as getStanding, POST as postStanding } from "@/app/s/[token]/[eventId]/route"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { standingToken } from "@/lib/core/directory/queries/standing-links"
import { newLink } from "@/lib/core/directory/store/standing-links"
import { eventFor } from "@/lib/core/events/queries/access"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave } from "@/lib/core/leave/store/request"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { loadPlaces } from "@/lib/workflows/placeholders/queries/places"
import { freshDatabase } from "@/tests/support/database"
import { accepted, MONDAY, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { holdByUnit } from "@/tests/support/unit-meeting"

freshDatabase()

let office: SmallOffice
beforeAll(async () => {
  vi.spyOn(clock, "now").mockReturnValue(MONDAY)
  office = await smallOffice("县政府办公室", ["周建国"])
})
afterAll(() => {
  vi.restoreAllMocks()
})

/** What is typed for each place of the meeting, in their order. */
type Boxes = readonly Record<string, string>[]

const postOf = (address: string, ids: string[], boxes: Boxes): Request => {
  const fields = boxes.flatMap((own, at) => Object.entries(own).map(([name, text]) => [`${name}.${ids[at]}`, text]))
  return new Request(`http://localhost${address}`, { method: "POST", body: new URLSearchParams(fields) })
}

/** The link is that of the first unit. */
async function announce(names: string) {
  const meeting = await holdByUnit(office, names)
  await meeting.announce()
  const { eventId, ids } = meeting
  const link = accepted(await linkTokensFor(office.admin, eventId, [ids[0]]))[0].path.slice(3)
  const page = async () =>
    (await GET(new Request(`http://localhost/p/${link}/unit`), { params: Promise.resolve({ link }) })).text()
  /** The address to which the form leads, or else the page with its refusal. */
  async function send(...boxes: Boxes): Promise<string> {
    const params = Promise.resolve({ link, form: "unit-places" })
    const response = await POST(postOf(`/p/${link}/forms/unit-places`, ids, boxes), { params })
    return response.headers.get("location") ?? response.text()
  }
  const table = async () =>
    (await loadPlaces(office.admin, await eventFor(office.admin, eventId), MONDAY)).filter((row) => row.isUnitPlace)
  const holders = async () => (await table()).map(({ name }) => name)
  return { ...meeting, page, send, table, holders }
}

const SAVED = /\/unit\?said=placesSaved$/

it("saves every filled box with one button, and leaves the empty one open", async () => {
  const { page, send, holders } = await announce("县财政局3人\n县审计局 待定")
  const before = await page()
  expect([before.match(/<form/g).length, before.match(/name="text\./g).length]).toEqual([1, 3])
  expect(before.match(/type="submit"/g)).toHaveLength(1)
  expect(before).not.toContain("审计局")
  expect(await send({ text: "马文斌 局长" }, { text: "" }, { text: "苏娜" })).toMatch(SAVED)
  expect(await holders()).toEqual(["马文斌", "", "苏娜", ""])
  expect(await page()).toContain("尚有 1 个名额未报")
  expect(await send({ was: "马文斌" }, { text: "" })).toContain("尚未填写任何内容")
})

it.each([
  [{ text: "梁局" }, "text"],
  [{ text: "梁宏" }, "text"],
  [{ text: "姜涛", leave: "出差" }, "leave"],
])("refuses %j at its box, saves nothing, and shows all that was typed", async (second, box) => {
  const { ids, send, holders } = await announce("县商务局2人")
  const page = await send({ text: "梁宏 局长" }, second)
  expect(await holders()).toEqual(["", ""])
  for (const text of ["梁宏 局长", ...Object.values(second)]) expect(page).toContain(`value="${text}"`)
  expect(page.match(/<input[^>]*aria-invalid[^>]*>/g)).toEqual([expect.stringContaining(`name="${box}.${ids[1]}"`)])
})

it("replaces somebody after the last name, plainly or by a substitute", async () => {
  const { page, send, table } = await announce("县教育局2人\n县民政局 待定")
  await send({ text: "杨丽萍" }, { text: "蔡敏" })
  expect(await page()).toMatch(/名单已报齐.*换人或请假/s)
  expect(await page()).not.toContain("民政局")
  const substitute = { was: "杨丽萍", text: "何清 副局长", substitute: "on", reason: "在省里开会" }
  expect(await send(substitute, { was: "蔡敏", text: "丁洁" })).toMatch(SAVED)
  expect(await table()).toMatchObject([
    { name: "何清", state: "substitute", inPlaceOf: "杨丽萍", reason: "在省里开会" },
    { name: "丁洁", state: "named", inPlaceOf: "" },
    { name: "" },
  ])
  expect(await send({}, { was: "蔡敏", text: "任飞" })).toContain("该名额已是丁洁")
  await send({ was: "何清", text: "杨丽萍", substitute: "on" })
  expect((await table())[0]).toMatchObject({ name: "杨丽萍", state: "named" })
})

it("fills no place of another unit, before or after its own last name", { tags: "ci" }, async () => {
  const { send, holders } = await announce("县水务局 待定\n县司法局 待定")
  expect(await send({ text: "罗江" }, { text: "程亮" })).not.toMatch(SAVED)
  expect(await send({ text: "罗江" })).toMatch(SAVED)
  for (const box of [{ text: "程亮" }, { leave: "出差" }]) expect(await send({}, box)).not.toMatch(SAVED)
  expect(await holders()).toEqual(["罗江", ""])
})

it("asks for leave for a named and an unnamed place, which waits for approval and can be taken back", async () => {
  const { page, send, table } = await announce("青山镇2人")
  await send({ text: "袁青松" })
  expect(await send({ was: "袁青松", leave: "下乡" }, { leave: "防汛值守" })).toMatch(SAVED)
  expect(await table()).toMatchObject([
    { state: "named", request: { answer: "LEAVE" }, reason: "下乡" },
    { state: "unnamed", request: { answer: "LEAVE" }, reason: "防汛值守" },
  ])
  expect((await page()).match(/已请假，待审批/g)).toHaveLength(2)
  expect(await send({ was: "袁青松", withdraw: "on" }, { withdraw: "on" })).toMatch(SAVED)
  expect((await table()).map(({ request }) => request)).toEqual([null, null])
})

it("names somebody for a place whose leave was approved", async () => {
  const { ids, page, send, table } = await announce("白沙镇 待定")
  await send({ leave: "防汛值守" })
  const { id: presenceId } = await db().presence.findFirst({ where: { participationId: ids[0], endedAt: null } })
  accepted(await decidePresence(office.admin, presenceId, { decision: "APPROVED", note: "" }, MONDAY))
  expect(await table()).toMatchObject([{ state: "leave" }])
  expect(await page()).toContain("请假已批准")
  expect(await send({ text: "潘白杨" })).toMatch(SAVED)
  expect(await table()).toMatchObject([{ name: "潘白杨", state: "named" }])
})

it("neither shows nor takes back leave that the holder asked for", { tags: "ci" }, async () => {
  const { eventId, ids, page, send, table } = await announce("石桥乡 待定")
  await send({ text: "于桥生" })
  const holder = { kind: "delegate", participationId: ids[0], eventId, name: "于桥生" } as const
  accepted(await askLeave(holder, { scope: { part: "event" }, reason: "住院" }, null, MONDAY))
  expect(await page()).not.toMatch(/住院|撤回请假/)
  await send({ was: "于桥生", withdraw: "on" })
  expect(await table()).toMatchObject([{ request: { answer: "LEAVE" } }])
})

async function loadMailsTo(to: string): Promise<unknown[]> {
  const where = { payload: { path: ["to"], equals: to }, kind: { not: "calendar" } }
  return (await db().outboxMessage.findMany({ where })).map(({ payload }) => payload)
}
const NOTICE = expect.stringContaining("召开预算审查座谈会")

it("invites everybody who is named with an address, also in the place that the link was made for", async () => {
  const { send, ids } = await announce("县卫健局2人")
  await send({ text: "宋康 song@example.org" }, { text: "钟灵 zhong@example.org" })
  expect(await loadMailsTo("song@example.org")).toMatchObject([{ text: NOTICE, pageOf: ids[0] }])
  expect(await loadMailsTo("zhong@example.org")).toMatchObject([{ text: NOTICE, pageOf: ids[1] }])
})

it("invites somebody of the directory without a link, and keeps the given address out of the directory", {
  tags: "ci",
}, async () => {
  const known = await db().person.create({ data: { name: "唐安民", unit: "县应急局", keptFor: "" } })
  const { send, ids } = await announce("县应急局 待定")
  await send({ text: "唐安民 tang@example.org" })
  expect((await db().participation.findUnique({ where: { id: ids[0] }, include: { person: true } })).person).toEqual(
    known,
  )
  const mails = await loadMailsTo("tang@example.org")
  expect(mails).toMatchObject([{ text: NOTICE }])
  expect(JSON.stringify(mails)).not.toContain(ids[0])
})

it("only shows the places once replies have closed", async () => {
  const { page, send, holders } = await announce("县城管局 待定")
  await send({ text: "邓成" })
  vi.mocked(clock.now).mockReturnValue(new Date("2027-04-20T01:00:00Z"))
  const [shown, sent] = [await page(), await send({ was: "邓成", text: "范冰" })]
  vi.mocked(clock.now).mockReturnValue(MONDAY)
  expect(shown).toContain("邓成")
  expect(shown).not.toContain("<form")
  expect(sent).not.toMatch(SAVED)
  expect(await holders()).toEqual(["邓成"])
})

it("does the same on the standing link of a unit without a contact", async () => {
  const { eventId, ids, holders } = await announce("县林业局2人\n县气象局 待定")
  const unit = await db().unit.upsert({ where: { name: "县林业局" }, create: { name: "县林业局" }, update: {} })
  const token = standingToken(
    (await db().standingLink.create({ data: newLink(office.admin, { unitId: unit.id }, MONDAY) })).id,
  )
  const context = { params: Promise.resolve({ token, eventId }) }
  const address = `/s/${token}/${eventId}`
  const send = async (...boxes: Boxes) =>
    (await postStanding(postOf(`${address}?form=unit-places`, ids, boxes), context)).headers.get("location")
  expect(await send({ text: "林远航" }, { text: "沈悦" })).toBe(`${address}?said=placesSaved`)
  await send({}, { was: "沈悦", text: "姚瑶" })
  await send({}, {}, { text: "卢伟" })
  expect(await holders()).toEqual(["林远航", "姚瑶", ""])
  const page = await (await getStanding(new Request(`http://localhost${address}`), context)).text()
  expect(page.match(/<form/g)).toHaveLength(1)
  expect(page).toContain("已报人员：林远航、姚瑶")
})
