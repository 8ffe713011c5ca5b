import { expect, test, vi } from "vitest"
import { GET as oldPage } from "@/app/s/[token]/follow-up/route"
import { POST, GET as partPage } from "@/app/s/[token]/handling/[assignmentId]/route"
import { GET as listPage } from "@/app/s/[token]/handling/route"
import { GET as homePage } from "@/app/s/[token]/route"
import { GET as ownItems } from "@/app/s/[token]/suggestions/route"
import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { handlingFacts } from "@/lib/deputies/replies/rules/shown"
import { chaseInput } from "@/lib/deputies/replies/schema/inputs"
import { chaseUnit } from "@/lib/deputies/replies/store/chase"
import { clock } from "@/lib/platform/clock"
import { db, transaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { deputy, followUpOf, handed, on, partOf, reply, unitLink } from "./office"

freshDatabase()

test("without scripts, a lead unit answers merged suggestions in one form, after a tick", async () => {
  const desk = await makeUser("desk", "ADMINISTRATOR")
  const units = [
    { name: "交通局", part: "lead" },
    { name: "财政局", part: "assisting" },
  ] as const
  const [assignmentId] = await handed(desk, [await deputy(desk, "王伟", "13900000001")], ...units)
  const [second] = await handed(desk, [await deputy(desk, "李娜", "13900000002")], ...units)
  const [main, merged] = [(await partOf(assignmentId)).item, (await partOf(second)).item]
  await db().suggestion.update({ where: { id: merged.id }, data: { mergedIntoId: main.id } })
  await unitLink(desk, "交通局")
  const [{ path }] = await standingLinksFor(desk, { unit: "交通局" })
  const ask = (handler, below: string, init = {}, home = path): Promise<Response> =>
    handler(new Request(`http://localhost${home}${below}`, init), {
      params: Promise.resolve({ token: home.slice(3), assignmentId }),
    })
  const address = `/handling/${assignmentId}`

  const list = await (await ask(listPage, "/handling")).text()
  expect([list.match(/href="[^"]*\/handling\/[^"]*"/g)?.length, list.includes(merged.title)]).toEqual([1, true])
  const page = await (await ask(partPage, address)).text()
  expect([page.match(/name="replyClass"/g)?.length, page.includes("财政局尚未提交会办意见")]).toEqual([1, true])
  const old = await ask(oldPage, `/follow-up?item=${(await followUpOf(second)).id}`)
  expect(old.headers.get("location")).toBe(`${path}/handling/${second}`)

  const { personId } = await deputy(desk, "周联", "13900000003")
  await db().unit.update({ where: { name: "交通局" }, data: { liaisonId: personId } })
  const [own] = await standingLinksFor(desk, { personId })
  const ofLiaison = await (await ask(homePage, "", {}, own.path)).text()
  expect(ofLiaison).toContain("交通局有 2 件代表建议待办理")

  const form = `form=reply:&replyId=reply-1&replyClass=A&text=已修复。&signedBy=高志远&numbers.${second}=交函2号`
  const send = (body: string) => ask(POST, address, { method: "POST", body: new URLSearchParams(body) })
  expect(await (await send(form)).text()).toMatch(/请勾选.*已修复。.*交函2号/s)
  expect((await partOf(second)).replies).toEqual([])
  expect((await send(`${form}&withoutOpinions=on`)).status).toBe(303)
  expect((await partOf(second)).replies).toMatchObject([{ text: "已修复。", number: "交函2号" }])
})

test("a unit's page says that it is late, and what the desk has said to remind it", async () => {
  const desk = await makeUser("chaser", "ADMINISTRATOR")
  const signer = await deputy(desk, "赵敏", "13900000004")
  const [assignmentId] = await handed(desk, [signer], { name: "水利局", part: "alone" })
  const now = on("2026-06-15")
  const urge = { assignmentId, rowId: (await followUpOf(assignmentId)).id, stepId: "urge-1", kind: "urge" }
  await chaseUnit(desk, chaseInput.parse({ ...urge, reason: "请本周内答复" }), now)
  await unitLink(desk, "水利局")
  const [{ path }] = await standingLinksFor(desk, { unit: "水利局" })
  const time = vi.spyOn(clock, "now").mockReturnValue(now)
  const page = await partPage(new Request(`http://localhost${path}/handling/${assignmentId}`), {
    params: Promise.resolve({ token: path.slice(3), assignmentId }),
  })
  time.mockRestore()
  expect((await page.text()).match(/已逾期|请本周内答复/g)).toEqual(["请本周内答复", "已逾期"])
})

test.each([
  ["before the reply", "住建局", ["opinion", "reply"], "", false],
  ["after the reply on its day", "教育局", ["reply", "opinion"], "", true],
  ["after the reply, from a paper of the day before", "民政局", ["reply", "opinion"], "2026-03-31", false],
])("an opinion entered %s is late or not for the desk and the lead unit", async (_, name, order, day, isLate) => {
  const desk = await makeUser(newId(), "ADMINISTRATOR")
  const phone = `1390000${name.charCodeAt(0) % 10_000}`.padEnd(11, "0")
  const { personId: liaisonId } = await deputy(desk, `${name}联络员`, phone)
  await db().unit.create({ data: { name, liaisonId } })
  const [lead, helper] = await handed(desk, [], { name, part: "lead" }, { name: "财政局", part: "assisting" })
  await db().outboxMessage.deleteMany()
  const opinion = { replyId: newId(), text: "资金已安排。", day }
  for (const step of order)
    accepted(
      await (step === "reply"
        ? reply(desk, lead, "2026-04-01", { withoutOpinions: "on" })
        : reply(desk, helper, "2026-04-01", opinion)),
    )
  accepted(await reply(desk, helper, "2026-04-01", opinion))
  await unitLink(desk, name)
  const [{ path }] = await standingLinksFor(desk, { unit: name })
  const page = await partPage(new Request(`http://localhost${path}/handling/${lead}`), {
    params: Promise.resolve({ token: path.slice(3), assignmentId: lead }),
  })
  const words = { t: wordsFor("zh-CN", "replies"), locale: "zh-CN", classes: "ABC" } as const
  const said = [await page.text(), handlingFacts(await partOf(helper), words).join()]
  expect(said.map((text) => text.includes("答复之后才提交"))).toEqual([isLate, isLate])
  const mails = (await db().outboxMessage.findMany()).map(({ payload }) => JSON.stringify(payload))
  expect(mails).toEqual(isLate ? [expect.stringMatching(/财政局.*答复之后才提交/)] : [])
})

test("an assisting unit reads whether the lead unit has replied, and a ledger claims nothing of its opinion", async () => {
  const desk = await makeUser(newId(), "ADMINISTRATOR")
  const [lead, helper] = await handed(desk, [], { name: "林业局", part: "lead" }, { name: "税务局", part: "assisting" })
  await unitLink(desk, "税务局")
  const [{ path }] = await standingLinksFor(desk, { unit: "税务局" })
  const page = async () => {
    const params = Promise.resolve({ token: path.slice(3), assignmentId: helper })
    return (await partPage(new Request(`http://localhost${path}/handling/${helper}`), { params })).text()
  }
  expect(await page()).toContain("尚未答复，期限为 2026-06-10")
  accepted(await reply(desk, lead, "2026-04-01", { withoutOpinions: "on" }))
  expect(await page()).toMatch(/不再催要会办意见.*已于 2026-04-01 答复/s)
  await db().suggestionAssignment.update({ where: { id: helper }, data: { followUpId: null } })
  expect(await page()).toMatch(/台账未载明会办意见.*填写会办意见/s)
})

test("a unit that has replied is no longer to be told, and the deputy sees the rating that is due", async () => {
  const desk = await makeUser("desk9", "ADMINISTRATOR")
  const [lead, other] = [await deputy(desk, "孙九", "13900000091"), await deputy(desk, "钱十", "13900000092")]
  const [id] = await handed(desk, [lead, other], { name: "民政局", part: "lead" })
  const { item, followUpId } = await partOf(id)
  await db().suggestionSigner.updateMany({ where: { personId: other.personId }, data: { answer: "invited" } })
  const liaison = await db().person.create({ data: { name: "吴联" } })
  await db().unit.update({ where: { name: "民政局" }, data: { liaisonId: liaison.id } })
  const now = on("2026-04-01")
  const tell = (noun: string, personId: string) => {
    const words = () => ({ title: noun, body: "", lines: ["请办理"], about: [followUpId] })
    return transaction((tx) => tellPersons(tx, { noun, topic: noun, personIds: [personId], words }, now))
  }
  await tell("suggestions", liaison.id)
  await db().person.update({ where: { id: lead.personId }, data: { email: "" } })
  for (const noun of ["cars", "record", "veterans"]) await tell(noun, lead.personId)
  const untold = async () => (await untoldFor(desk, now)).matters.flatMap(({ open }) => open.map(({ name }) => name))
  expect(await untold()).toContain("吴联")
  accepted(await reply(await unitLink(desk, "民政局"), id, "2026-04-01"))
  expect.soft(await untold()).not.toContain("吴联")

  const stopped = vi.spyOn(clock, "now").mockReturnValue(now)
  const pageOf = async (handler, { personId }): Promise<string> => {
    const [{ path }] = await standingLinksFor(desk, { personId })
    const params = Promise.resolve({ token: path.slice(3) })
    return (await handler(new Request(`http://localhost${path}`), { params })).text()
  }
  const [home, list, ofOther] = [
    await pageOf(homePage, lead),
    await pageOf(ownItems, lead),
    await pageOf(ownItems, other),
  ]
  stopped.mockRestore()
  expect.soft(home.slice(home.indexOf('id="to-do"')).split("<details")[0]).toContain("去评价")
  expect.soft(list).toMatch(/建议的答复和评价.*已答复，待评价/s)
  expect.soft(ofOther).not.toContain(item.title)
})
