import { beforeAll, expect, test } from "vitest"
import { mergeUnits, saveUnit } from "@/lib/core/directory/store/units"
import { openQuestions } from "@/lib/core/imports/schema/preview"
import { previewLedger } from "@/lib/deputies/replies/queries/import"
import { ownHandlings, unitHandling } from "@/lib/deputies/replies/queries/own"
import { itemParts, pathOfPart, yearAtDesk } from "@/lib/deputies/replies/queries/pages"
import { waiting } from "@/lib/deputies/replies/queries/waiting"
import { yearFigures } from "@/lib/deputies/replies/rules/figures"
import { stateOf } from "@/lib/deputies/replies/rules/state"
import type { HandlingActor, SignerActor, UnitActor } from "@/lib/deputies/replies/schema/handling"
import { decisionInput, reportInput, requestInput } from "@/lib/deputies/replies/schema/inputs"
import { closeAccepted } from "@/lib/deputies/replies/store/close"
import { importLedger } from "@/lib/deputies/replies/store/import"
import { setKeyLeader } from "@/lib/deputies/replies/store/key"
import { printReply, printYearPaper } from "@/lib/deputies/replies/store/papers"
import { carryPromise, reportOnPromise } from "@/lib/deputies/replies/store/promises"
import { removeRating } from "@/lib/deputies/replies/store/ratings"
import { removeReply } from "@/lib/deputies/replies/store/replies"
import { askOfDesk, decideRequest, removeRequest } from "@/lib/deputies/replies/store/requests"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { makeUser } from "@/tests/support/users"
import { deputy, followUpOf, handed, on, partOf, rated, reply, unitLink } from "./office"

freshDatabase()

let desk: UserActor
let wang: SignerActor
let li: SignerActor
let zhao: SignerActor
let roads: UnitActor
let water: UnitActor
let finance: UnitActor

const alone = (name: string) => ({ name, part: "alone" }) as const
const stateIs = async (id: string) => [stateOf(await partOf(id)), (await followUpOf(id)).state]
const mailsTo = () => db().outboxMessage.count()
const ask = (by: HandlingActor, assignmentId: string, kind: string, day: string, rowId = newId()) =>
  askOfDesk(by, requestInput.parse({ assignmentId, rowId, kind, reason: "理由" }), on(day))
const decide = (by: HandlingActor, assignmentId: string, rowId: string, more: object) =>
  decideRequest(by, decisionInput.parse({ assignmentId, rowId, granted: true, ...more }), on("2026-03-16"))
const waitingOn = async (day: string) =>
  (
    await waiting({
      actor: desk,
      now: on(day),
      locale: "zh-CN",
      zone: "Asia/Shanghai",
      personId: null,
      events: new Map(),
    })
  ).map(({ code }) => code)

beforeAll(async () => {
  desk = await makeUser("desk", "ADMINISTRATOR")
  for (const name of ["交通局", "水利局", "财政局", "公路所"])
    accepted(await saveUnit(desk, { before: "", name, shortName: "", liaisonIds: [] }))
  wang = await deputy(desk, "王伟", "13900000001")
  li = await deputy(desk, "李娜", "13900000002")
  zhao = await deputy(desk, "赵磊", "13900000003")
  roads = await unitLink(desk, "交通局")
  water = await unitLink(desk, "水利局")
  finance = await unitLink(desk, "财政局")
})

test("a reply goes to every signer once, 不满意 starts a second handling, and the supervisor closes it", async () => {
  const [id] = await handed(desk, [wang, li], alone("交通局"))
  expect((await partOf(id)).dueOn).toBe("2026-06-10")
  const before = await mailsTo()
  const replyId = newId()
  const twice = await Promise.all([1, 2].map(() => reply(roads, id, "2026-06-11", { replyId, replyClass: "C" })))
  expect([twice.map(({ ok }) => ok), (await mailsTo()) - before]).toEqual([[true, true], 2])
  expect(codeOf(await reply(roads, id, "2026-06-11"))).toBe("reply_given")
  expect(await stateIs(id)).toEqual(["toRate", "done"])

  expect(codeOf(await rated(wang, id, "2026-06-15", { result: "dissatisfied" }))).toBe("rating_reason_missing")
  accepted(await rated(wang, id, "2026-06-15", { attitude: "dissatisfied", reason: "未与代表联系" }))
  expect(await followUpOf(id)).toMatchObject({ state: "accepted", firstDue: "2026-06-10", due: "2026-07-15" })
  expect(codeOf(await reply(roads, id, "2026-06-16", { replyId, revision: 0, text: "改" }))).toBe("reply_rated")
  accepted(await reply(roads, id, "2026-07-01"))
  expect(codeOf(await rated(wang, id, "2026-07-02", { rowId: replyId }))).toBe("reply_changed")
  accepted(await rated(wang, id, "2026-07-02"))
  expect((await partOf(id)).replies.map(({ dueOn }) => dueOn)).toEqual(["2026-06-10", "2026-07-15"])
  expect(accepted(await closeAccepted(desk, { year: 2026 }, on("2026-07-03")))).toBe(1)
  expect(await stateIs(id)).toEqual(["done", "closed"])

  const letter = accepted(await printReply(li, { reply: replyId, format: "pdf" }, { now: on("2026-07-03") }))
  const text = (await textInFile(letter.bytes)).replace(/\s/g, "")
  for (const words of ["C类", "王伟、李娜代表", "第1号建议的答复", "2026年6月11日", "征询意见表"])
    expect(text).toContain(words)
})

test("what was entered by mistake is taken back, in follow-up too", async () => {
  const [id] = await handed(desk, [wang], alone("交通局"))
  const hard = newId()
  accepted(await ask(roads, id, "hard", "2026-03-12", hard))
  accepted(await decide(desk, id, hard, {}))
  expect(await followUpOf(id)).toMatchObject({ firstDue: "2026-06-10", due: "2026-09-10" })
  accepted(await removeRequest(desk, { assignmentId: id, rowId: hard }, on("2026-03-17")))
  expect((await partOf(id)).dueOn).toBe("2026-06-10")

  const row = { assignmentId: id, rowId: newId() }
  accepted(
    await reply(desk, id, "2026-05-08", {
      replyId: row.rowId,
      day: "2026-05-06",
      replyClass: "B",
      promise: "修路",
      promisedBy: "2026-10-30",
    }),
  )
  accepted(await rated(desk, id, "2026-05-11", { result: "dissatisfied", reason: "录错" }))
  accepted(await removeRating(desk, row, on("2026-05-12")))
  expect(await stateIs(id)).toEqual(["toRate", "done"])
  accepted(await removeReply(desk, row, on("2026-05-12")))
  expect(await stateIs(id)).toEqual(["handling", "accepted"])
  expect((await partOf(id)).dueOn).toBe("2026-06-10")
  expect(await db().followUpItem.findFirst({ where: { sourceId: id, sourceKind: "promise" } })).toMatchObject({
    state: "withdrawn",
  })
})

test("a unit asks to give an item back in time, and only the desk hands it on", async () => {
  const [id] = await handed(desk, [li], alone("交通局"))
  const rowId = newId()
  expect(await ask(roads, id, "giveBack", "2026-03-25")).toMatchObject({
    refusal: { code: "give_back_late", day: "2026-03-24" },
  })
  accepted(await ask(roads, id, "giveBack", "2026-03-13", rowId))
  expect(await waitingOn("2026-03-13")).toContain("handling_request")
  expect(codeOf(await reply(roads, id, "2026-03-13"))).toBe("give_back_waiting")
  expect(codeOf(await decide(roads, id, rowId, { unit: "水利局" }))).toBe("not_allowed")
  const refusals = { "": "give_back_unit_needed", 交通局: "give_back_unit_has_it", 水里局: "give_back_unit_unknown" }
  for (const [unit, code] of Object.entries(refusals))
    expect(codeOf(await decide(desk, id, rowId, { unit }))).toBe(code)
  accepted(await decide(desk, id, rowId, { unit: "水利局" }))
  expect(await stateIs(id)).toEqual(["ended", "withdrawn"])
  expect(codeOf(await reply(roads, id, "2026-03-17"))).toBe("no_such_handling")
  expect(await ownHandlings(water)).toMatchObject([{ handedOn: "2026-03-16", dueOn: "2026-06-16" }])
})

test("a promise is reported, rated again and carried into the next year", async () => {
  const [id] = await handed(desk, [wang], alone("水利局"))
  expect(codeOf(await reply(water, id, "2026-05-06", { replyClass: "B" }))).toBe("reply_promise_missing")
  accepted(await reply(water, id, "2026-05-06", { replyClass: "B", promise: "更换管网", promisedBy: "2026-11-30" }))
  accepted(await rated(wang, id, "2026-05-07"))
  expect(stateOf(await partOf(id))).toBe("promised")
  expect(await waitingOn("2026-10-09")).toContain("promises_unreported")
  const { id: promiseId, followUpId } = (await partOf(id)).replies[0].promise
  const followed = () => db().followUpItem.findUniqueOrThrow({ where: { id: followUpId } })
  const report = async (day: string, rowId = newId()) => {
    accepted(
      await reportOnPromise(
        water,
        reportInput.parse({ assignmentId: id, promiseId, rowId, progress: "kept", text: "已完工" }),
        on(day),
      ),
    )
    return rowId
  }
  const first = await report("2026-11-02")
  expect((await followed()).state).toBe("done")
  accepted(await rated(wang, id, "2026-11-03", { rowId: first, result: "dissatisfied", reason: "两个村仍未通水" }))
  expect(await waitingOn("2027-01-05")).toContain("promises_uncarried")
  const figuresOf2027 = async (day: string) =>
    yearFigures((await yearAtDesk(desk, 2027, on(day))).handlings, 2027, day).promises
  expect(await figuresOf2027("2026-12-01")).toMatchObject({ all: 0 })
  expect(await figuresOf2027("2027-01-05")).toEqual({ all: 1, brought: 1, kept: 0, open: 1, disputed: 1, overdue: 1 })

  const carried = { assignmentId: id, rowId: promiseId, year: 2027, dueOn: "2027-06-30", reason: "冬季停工" }
  accepted(await carryPromise(desk, carried, on("2027-01-05")))
  expect(await followed()).toMatchObject({ state: "accepted", firstDue: "2026-11-30", due: "2027-06-30" })
  expect(await waitingOn("2027-01-05")).not.toContain("promises_uncarried")
  accepted(await rated(wang, id, "2027-05-11", { rowId: await report("2027-05-10") }))
  expect([stateOf(await partOf(id)), await figuresOf2027("2027-05-12")]).toEqual([
    "toClose",
    { all: 1, brought: 1, kept: 1, open: 0, disputed: 0, overdue: 0 },
  ])
})

test("every link is tried against every other's parts", async () => {
  const [lead, assisting] = await handed(
    desk,
    [wang, li],
    { name: "交通局", part: "lead" },
    { name: "财政局", part: "assisting" },
  )
  const [other] = await handed(desk, [zhao], alone("水利局"))
  accepted(await reply(finance, assisting, "2026-04-01", { text: "资金已安排" }))
  accepted(await reply(roads, lead, "2026-04-02"))
  accepted(await reply(water, other, "2026-04-02"))
  const outsider = await makeUser("outsider", "CHECKER")
  const readers = new Map<string, HandlingActor[]>([
    [lead, [roads, wang, li]],
    [assisting, [finance]],
    [other, [water, zhao]],
  ])
  let strangers = 0
  for (const [id, allowed] of readers)
    for (const link of [roads, water, finance, wang, li, zhao]) {
      const mayRead = allowed.includes(link)
      const replyId = (await partOf(id)).replies[0].id
      expect((await ownHandlings(link, id)).length).toBe(mayRead ? 1 : 0)
      if (mayRead) continue
      strangers += 1
      const tries = [
        await reply(link, id, "2026-04-03"),
        await rated(link, id, "2026-04-03"),
        await ask(link, id, "hard", "2026-04-03"),
      ]
      expect(tries.map(codeOf)).toEqual(Array(3).fill("no_such_handling"))
      expect(codeOf(await printReply(link, { reply: replyId, format: "pdf" }, { now: on("2026-04-03") }))).toBe(
        "nothing_to_print",
      )
    }
  expect(strangers).toBe(12)
  expect([
    await itemParts(outsider, (await partOf(lead)).item.id, on("2026-04-03")),
    await pathOfPart(outsider, lead),
    codeOf(await rated(outsider, lead, "2026-04-03")),
  ]).toEqual([null, null, "not_allowed"])
  expect(await unitHandling(roads, lead)).toMatchObject({ phone: "13900000001", others: [{ opinion: "资金已安排" }] })
  expect(await unitHandling(finance, assisting)).toMatchObject({ phone: "", others: [{ opinion: null }] })

  const ofUnit = await makeUser("of-unit", "ADMINISTRATOR")
  await db().user.update({ where: { id: ofUnit.id }, data: { person: { create: { name: "局办", unit: "交通局" } } } })
  await db().unit.update({ where: { name: "交通局" }, data: { liaisonId: wang.personId } })
  const byPersonalPage = { ...wang, kind: "delegate", participationId: "personal-page", eventId: "office" } as const
  const raters = [roads, ofUnit, byPersonalPage, li]
  const refused = []
  for (const by of raters) refused.push(codeOf(await rated(by, lead, "2026-04-03")))
  expect(refused).toEqual(["not_allowed", "rating_by_unit", "rating_by_unit", "rating_by_first_signer"])
  expect(codeOf(await reply(wang, lead, "2026-04-03"))).toBe("not_allowed")
  accepted(await setKeyLeader(desk, { assignmentId: lead, leaderIds: [zhao.personId] }, on("2026-04-03")))
  expect(await ownHandlings(zhao, lead)).toHaveLength(1)
})

test("a reply that is too long, or from a unit that was merged, gets its sentence", async () => {
  const [id] = await handed(desk, [li], alone("公路所"))
  const office = await unitLink(desk, "公路所")
  expect(await reply(office, id, "2026-04-01", { text: "长".repeat(10_001) })).toMatchObject({
    refusal: { code: "handling_text_long", length: 10_001 },
  })
  accepted(await mergeUnits(desk, { gone: "公路所", kept: "交通局" }, on("2026-04-01")))
  expect(await reply(roads, id, "2026-04-01", { unit: "公路所" })).toMatchObject({
    refusal: { code: "unit_merged", unit: "交通局" },
  })
  accepted(await reply(roads, id, "2026-04-01", { unit: "交通局" }))
  expect(await partOf(id)).toMatchObject({ handedAs: "公路所", replies: [{ unitName: "交通局" }] })
})

test("a ledger is imported as it is, again without harm, and comes out with the same figures", async () => {
  const now = on("2025-08-01")
  const ledgerOf = (last: string) => ({
    name: "台账.csv",
    bytes: Buffer.from(`2025年建议办理台账\n编号,标题,领衔代表,主办单位,会办单位,交办日期,答复日期,办理类别,满意度
1,关于修路的建议,王伟等3人,县交通局,财政局,2025.3.10,2025.6.11,A类,满意
2,关于停车的建议,无名氏,城管局、水利局,,2025.3.10,2025.5.6,C,不满意
3,关于路灯的建议,李娜,城管局,,2025.2.30,,,
4,关于供水的建议,李娜,水利局,,2025.3.10,${last},,`),
  })
  const imported = async (file: ReturnType<typeof ledgerOf>) => {
    const open = openQuestions(accepted(await previewLedger(desk, { file, answers: {} }, now)))
    const answers = Object.fromEntries(open.map(({ key }) => [key, "交通局"]))
    const { digest } = accepted(await previewLedger(desk, { file, answers }, now))
    return [open.map(({ data }) => data.value), await importLedger(desk, { file, answers, digest }, now)]
  }
  expect(await imported(ledgerOf(""))).toMatchObject([["县交通局"], { value: { create: 3, error: 1 } }])
  // The answer that 县交通局 is 交通局 is remembered.
  expect(await db().otherUnitName.count({ where: { name: "县交通局", unit: { name: "交通局" } } })).toBe(1)
  expect(await imported(ledgerOf(""))).toMatchObject([[], { refusal: { code: "nothing_to_import" } }])
  const parts = async () => (await yearAtDesk(desk, 2025, now)).handlings
  expect((await parts()).map((part) => `${part.unitName} ${stateOf(part)} ${part.followUpId !== null}`).sort()).toEqual(
    ["交通局 done false", "城管局 again true", "水利局 again true", "水利局 handling true", "财政局 unrecorded false"],
  )
  expect((await parts())[0].item.signers).toEqual([{ personId: wang.personId, name: "王伟" }])
  expect(await imported(ledgerOf("2025.6.10"))).toMatchObject([[], { value: { update: 1, unchanged: 2 } }])
  expect(yearFigures(await parts(), 2025, "2025-08-01")).toMatchObject({
    items: { all: 3, answered: 3 },
    replies: { handed: 4, answered: 4, inTime: 3, rated: 3, satisfied: 1, again: 2, overdue: 2 },
  })
  // A motion and a suggestion share a number, and one that was turned into a suggestion keeps its title.
  await db().suggestion.updateMany({ where: { title: "关于停车的建议" }, data: { kind: "motion", number: "1" } })
  await db().suggestion.updateMany({ where: { title: "关于供水的建议" }, data: { title: "关于供水的议案" } })
  for (const locale of ["zh-CN", "en"] as const) {
    const { bytes } = accepted(
      await printYearPaper(desk, { paper: "ledger", year: 2025, format: "xlsx" }, { now, locale }),
    )
    const { counts } = accepted(await previewLedger(desk, { file: { name: "台账.xlsx", bytes }, answers: {} }, now))
    expect(counts).toMatchObject({ unchanged: 3, joined: 1, create: 0, update: 0, error: 0, waiting: 0 })
  }
  const paper = accepted(
    await printYearPaper(desk, { paper: "report", year: 2025, format: "pdf" }, { now, locale: "zh-CN" }),
  )
  expect((await textInFile(paper.bytes)).replace(/\s/g, "")).toContain("按期答复3件次，按期答复率75%")
})

test("a letter to several deputies keeps the unit's words and says its promise once, and a report of one item has no chart", async () => {
  await db().suggestion.updateMany({ data: { state: "withdrawn" } })
  const desk = await makeUser("letters", "ADMINISTRATOR")
  const signers = [await deputy(desk, "覃明", "13900000071"), await deputy(desk, "罗文", "13900000072")]
  const [id] = await handed(desk, signers, { name: "县住建局", part: "alone" })
  const text = "您反映的情况属实。“请您放心”是我们的态度。我局将于11月5日前完成电梯加装，并组织验收。"
  const promise = { replyClass: "B", promise: "完成电梯加装。", promisedBy: "2026-11-05" }
  accepted(await reply(desk, id, "2026-04-02", { replyId: "to-several", text, ...promise }))
  const when = { now: on("2026-04-03"), locale: "zh-CN" } as const
  const read = async (printed) => (await textInFile(accepted<{ bytes: Buffer }>(printed).bytes)).replace(/\s/g, "")
  const letter = await read(await printReply(desk, { reply: "to-several", format: "pdf" }, when))
  expect(letter.match(/您.|电梯加装/g)).toEqual(["您反", "您放", "电梯加装"])
  const report = await read(await printYearPaper(desk, { paper: "report", year: 2026, format: "pdf" }, when))
  expect(report).toMatch(
    /均由县住建局承办。.*三、承诺事项落实情况.*四、各单位办理情况.*五、下一步工作.*尚在落实的\d项承诺/,
  )
  expect(report).not.toContain("（件次）")
})
