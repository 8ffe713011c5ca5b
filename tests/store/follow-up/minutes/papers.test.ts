// @module-tag long
import { readFileSync } from "node:fs"
import mammoth from "mammoth"
import { expect, test } from "vitest"
import { enterAttendance } from "@/lib/day/attendance/store/enter"
import { voteInput } from "@/lib/day/votes/schema/vote"
import { recordVote } from "@/lib/day/votes/store/vote"
import { itemsWhere } from "@/lib/follow-up/follow-up/queries/items"
import { decisionChoices } from "@/lib/follow-up/minutes/queries/choices"
import { paperGapsOf } from "@/lib/follow-up/minutes/queries/gaps"
import { itemsBehind } from "@/lib/follow-up/minutes/queries/items-behind"
import { minutesFor } from "@/lib/follow-up/minutes/queries/minutes"
import { openDecisionsBefore } from "@/lib/follow-up/minutes/queries/open-decisions"
import { opinionsOf } from "@/lib/follow-up/minutes/queries/opinions"
import { minutesBody } from "@/lib/follow-up/minutes/rules/paper"
import { readDecision } from "@/lib/follow-up/minutes/rules/read-decision"
import { decisionInput, minutesFileInput } from "@/lib/follow-up/minutes/schema/minutes"
import type { Block } from "@/lib/follow-up/minutes/schema/text"
import { answerForDecision } from "@/lib/follow-up/minutes/store/decisions"
import { printMinutes } from "@/lib/follow-up/minutes/store/files"
import { issueMinutes, signMinutes, stepMinutes } from "@/lib/follow-up/minutes/store/issue"
import { signOpinion } from "@/lib/follow-up/minutes/store/opinions"
import { editOutline } from "@/lib/follow-up/minutes/store/outline"
import { startMinutes } from "@/lib/follow-up/minutes/store/start"
import { gapsKey } from "@/lib/kernel/official/gaps"
import { db } from "@/lib/platform/db"
import { draftLetter } from "@/lib/session/letters/store/letters"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { meetingPapers } from "@/lib/workflows/meeting-page/queries/papers"
import { accepted, codeOf, published } from "@/tests/store/workflows/publishing/flow"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { textOf } from "@/tests/support/pdf-text"
import { makeUser } from "@/tests/support/users"

freshDatabase()
const NOW = at("2027-01-13", "11:00")
const REPORT = "听取和审议县人民政府关于农村公路建设情况的报告"

/** Minutes of three items. The first has these paragraphs, and the decision "d" is answered for. */
async function begun(name: string, blocks: Block[]) {
  const session = await smallSession(name)
  const { organiser, checker, opening: meetingId } = session
  await db().agendaItem.createMany({
    data: [REPORT, "其他事项", "人事任免"].map((title, position) => ({ meetingId, title, position })),
  })
  await published(session)
  accepted(await startMinutes(organiser, { meetingId }, NOW))
  const head = { issuer: "云溪县人大常委会办公室", series: "云人常纪" }
  await db().minutes.update({ where: { meetingId }, data: { head } })
  const { id: partId } = await db().minutesPart.findFirstOrThrow({ where: { minutes: { meetingId }, title: REPORT } })
  await db().minutesPart.update({ where: { id: partId }, data: { blocks } })
  const decision = { meetingId, partId, blockId: "d", unit: "县交通局", supervisorId: checker.id, due: "3月底前" }
  const read = async () => (await minutesFor(organiser, meetingId, NOW)) ?? expect.unreachable()
  const seen = async () => ({ meetingId, revision: (await read()).row?.revision ?? 0 })
  const answer = async (more: object) =>
    accepted(await answerForDecision(organiser, decisionInput.parse({ ...decision, ...more }), NOW))
  await answer({})
  return { ...session, meetingId, partId, read, seen, answer }
}
const DECIDED: Block = { id: "d", kind: "decision", text: "请县交通局于3月底前修通南坪公路。" }

test("minutes have votes under their items, tables and prose, ask about gaps, and give a 审议意见", {
  tags: "ci",
}, async () => {
  const { organiser, checker, eventId, meetingId, partId, people, read, seen, answer } = await begun("prose", [
    { id: "s", kind: "text", text: "会议听取了县长所作的报告。会议认为，成效明显。" },
    { id: "t", kind: "text", text: "张三：危桥要改造。" },
    { id: "h", kind: "row", text: "事项｜金额｜件数" },
    { id: "r", kind: "row", text: "修路｜120｜3" },
    DECIDED,
    { id: "e", kind: "decision", text: "同意报告。" },
  ])
  const sentences = async () =>
    paperGapsOf(await read())
      .toSign.map(({ sentence }) => sentence)
      .join("")
  expect(await sentences()).toMatch(/^尚无签到记录/)
  const participationIds = ["李龚", "王伟", "张三"].map((name) => people[name] ?? "")
  const came = { participationIds, kind: "IN", way: "paper", time: "08:20", reason: "签到表" } as const
  accepted(await enterAttendance(organiser, { eventId, meetingId, ...came }, NOW))
  for (const title of ["任命王伟为县农村公路局局长", "关于调整预算的决定"]) {
    const vote = { eventId, meetingId, title, method: "hands", share: "moreThanHalf", yes: 3, no: 0, abstain: 0 }
    accepted(await recordVote(organiser, voteInput.parse(vote), NOW))
  }
  await answer({ due: "4月底前" })
  expect(await sentences()).toMatch(/^议题“其他事项”尚无内容.*调整预算.*尚未列入.*“同意报告”的责任单位/)
  expect(codeOf(await signMinutes(checker, await seen(), NOW))).toBe("decision_differs")
  await answer({})
  accepted(await editOutline(organiser, { meetingId, partId, edit: "placeVote", vote: "关于调整预算的决定" }, NOW))
  accepted(await editOutline(organiser, { meetingId, partId, edit: "rename", title: `${REPORT}（书面）` }, NOW))
  expect(await sentences()).not.toMatch(/调整预算/)

  const { toSign, toSend } = paperGapsOf(await read())
  expect(codeOf(await signMinutes(checker, await seen(), NOW))).toBe("paper_gaps")
  accepted(await signMinutes(checker, { ...(await seen()), acceptedGaps: gapsKey(toSign) }, NOW))
  expect(codeOf(await issueMinutes(organiser, await seen(), NOW))).toBe("paper_gaps")
  accepted(await issueMinutes(organiser, { ...(await seen()), acceptedGaps: gapsKey(toSend) }, NOW))
  expect(await db().followUpItem.findMany()).toMatchObject([{ title: DECIDED.text, due: "2027-03-31" }])

  await db().meeting.update({ where: { id: meetingId }, data: { kind: "STANDING_COMMITTEE" } })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  const page = (await meetingPageFor(organiser, meetingId, "zh-CN", at("2027-01-13", "07:00"))) ?? expect.unreachable()
  const papers = await meetingPapers(organiser, page, "zh-CN", NOW)
  expect(Object.values(papers).map((own) => own.map(({ label }) => label.slice(0, 4)).join())).toEqual([
    "会议通知,议程,座次图,桌牌,签到表",
    "主持词,出席情况,表决结果,表决结果",
    "签到统计,会议记录,会议纪要,审议意见",
  ])
  const door = await makeUser("keeper", "DOOR", { eventId })
  expect(Object.values(await meetingPapers(door, page, "zh-CN", NOW)).flat()).toEqual([])

  const typed = { partId, addressee: "云溪县人民政府", issuer: "云溪县人大常委会", series: "云人常审", months: 2 }
  const signOpinionAs = async (actor: typeof checker, more = {}) =>
    codeOf(await signOpinion(actor, { ...(await seen()), ...typed, ...more }, NOW))
  expect(await opinionsOf(await read())).toMatchObject([{ series: "云人常审", signed: null }])
  expect([
    await signOpinionAs(door),
    await signOpinionAs(organiser),
    await signOpinionAs(checker, { addressee: "" }),
    await signOpinionAs(checker, { revision: -1 }),
    await signOpinionAs(checker, { months: 6 }),
    await signOpinionAs(checker),
  ]).toEqual(["no_such_meeting", "letter_own", "letter_lacks", "changed_meanwhile", "accepted", "accepted"])
  expect(await opinionsOf(await read())).toMatchObject([{ months: 2, signed: { isStale: false } }])

  const fileAt = async (address = ""): Promise<Buffer> => {
    const query = Object.fromEntries(new URLSearchParams(address.split("?")[1]))
    const input = minutesFileInput.parse({ ...query, meetingId })
    return accepted(await printMinutes(checker, input, { now: NOW, locale: "zh-CN" })).bytes
  }
  const wordings = [
    /会议记录.*南坪公路。.*出席：.*记录人/,
    /一、听取.*南坪公路。同意报告。会议以赞成3票、反对0票、弃权0票，表决通过了关于调整预算的决定。二、人事任免会议以.*任命王伟.*出席：/,
    /^云溪县人大常委会文件云人常审〔2027〕1号云溪县人大常委会关于县人民政府农村公路建设情况报告的审议意见云溪县人民政府：.*如下：会议认为，成效明显。危桥要改造。.*南坪公路。.*两个月内.*云溪县人大常委会2027年1月13日/,
  ]
  for (const [nth, { pdf, word }] of papers.after.slice(1).entries()) {
    const boxes = (await textOf(await fileAt(pdf))).flatMap((one) => one.boxes.map(({ text }) => text))
    expect(boxes.join("").replace(/\s/g, "").replace(/—\d—/g, "")).toMatch(wordings[nth] ?? "")
    expect(boxes).toContain("120")
    const { value } = await mammoth.convertToHtml({ buffer: await fileAt(word) })
    expect(value).toContain("<td><p>修路</p></td><td><p>120</p></td><td><p>3</p></td>")
  }
})

test.each([
  ["its supervisor", "县交通局", true, "2027-04-30", []],
  ["somebody else", "县林业局", false, "2027-03-31", [{ unit: "县林业局", due: "2027-04-30" }]],
])("a corrected decision is settled before %s signs it", async (name, unit, supervises, due, behind) => {
  const { organiser, second, checker, meetingId, partId, read, seen, answer } = await begun(unit, [DECIDED])
  await db().unit.createMany({ data: [{ name: "县林业局" }], skipDuplicates: true })
  await answer({ supervisorId: (supervises ? checker : second).id })
  const sign = async () =>
    signMinutes(checker, { ...(await seen()), acceptedGaps: gapsKey(paperGapsOf(await read()).toSign) }, NOW)
  accepted(await sign())
  accepted(await issueMinutes(organiser, await seen(), NOW))
  accepted(await stepMinutes(organiser, { meetingId, step: "correct" }, NOW))
  const text = `请${unit}于4月底前修通南坪公路。`
  await db().minutesPart.update({ where: { id: partId }, data: { blocks: [{ ...DECIDED, text }] } })
  expect(minutesBody((await read()).written).at(-1)?.text).toBe(text)
  expect(codeOf(await sign())).toBe("decision_differs")
  const other = decisionInput.parse({ meetingId, partId, blockId: "d", unit, due: "5月底前" })
  expect(codeOf(await answerForDecision(organiser, other, NOW))).toBe("decision_differs")

  await answer({ unit, due: "4月底前" })
  const item = () => db().followUpItem.findFirstOrThrow({ where: { sourcePath: { contains: meetingId } } })
  expect((await item()).due).toBe("2027-03-31")
  expect((await read()).written.corrects).toMatch(/^本件为更正件，以本件为准。更正人：【/)
  accepted(await stepMinutes(organiser, { meetingId, step: "submit", signerId: checker.id, reason: name }, NOW))
  accepted(await sign())
  expect((await read()).paper?.body.at(-1)?.text).toBe(text)
  expect(await item()).toMatchObject({ title: text, due })
  expect(await itemsBehind(organiser, await read())).toMatchObject(behind)
})

/** Issues minutes with this decision, as an administrator who sees the whole directory. */
async function issuedWith(name: string, text: string) {
  const minutes = await begun(name, [{ ...DECIDED, text }])
  const { organiser, checker, meetingId, partId, read, seen } = minutes
  const chief = { ...organiser, role: "ADMINISTRATOR" } as const
  const sign = async () =>
    accepted(
      await signMinutes(checker, { ...(await seen()), acceptedGaps: gapsKey(paperGapsOf(await read()).toSign) }, NOW),
    )
  await sign()
  accepted(await issueMinutes(chief, await seen(), NOW))
  const correct = async (to: string) => {
    accepted(await stepMinutes(organiser, { meetingId, step: "correct" }, NOW))
    await db().minutesPart.update({ where: { id: partId }, data: { blocks: [{ ...DECIDED, text: to }] } })
    accepted(await stepMinutes(organiser, { meetingId, step: "submit", signerId: checker.id, reason: "笔误" }, NOW))
    await sign()
  }
  const items = async () =>
    (await itemsWhere(db(), { sourcePath: { contains: meetingId } })).sort((a, b) => a.number - b.number)
  return { ...minutes, correct, items, behind: async () => itemsBehind(chief, await read()) }
}

test("helping units reach the item, also from a correction, and one that is not known is named", async () => {
  await db().person.create({ data: { name: "王磊", unit: "县住房和城乡建设局" } })
  await db().unit.createMany({ data: [{ name: "县林业局" }, { name: "县气象局" }], skipDuplicates: true })
  const { correct, items, behind } = await issuedWith("helped", "县交通局会同县住建局、县森林局于3月底前修路。")
  const helpers = async () => (await items())[0]?.helpers.map(({ name }) => name).sort()
  expect(await helpers()).toEqual(["县住房和城乡建设局"])
  expect(await behind()).toMatchObject([{ lacking: ["县森林局"] }])
  const { id: unitId } = await db().unit.findUniqueOrThrow({ where: { name: "县气象局" } })
  await db().followUpHelper.create({ data: { itemId: (await items())[0].id, unitId, fromOn: "2027-01-13" } })
  await correct("县交通局会同县林业局于3月底前修路。")
  expect([await helpers(), await behind()]).toEqual([["县林业局", "县气象局"], []])
})

test("a decision for two units, each by itself, is an item for each, which a correction and the next meeting reach", async () => {
  await db().unit.createMany({ data: [{ name: "县林业局" }, { name: "县气象局" }], skipDuplicates: true })
  const { correct, items, behind, eventId, meetingId } = await issuedWith(
    "each",
    "县交通局、县林业局分别于3月底前整改。",
  )
  expect((await items()).map(({ unit, due }) => unit + due)).toEqual(["县交通局2027-03-31", "县林业局2027-03-31"])
  const titles = async () => (await items()).map(({ title }) => title)
  expect(await titles()).toEqual(["县交通局于3月底前整改。", "县林业局于3月底前整改。"])
  const text = "县交通局、县林业局、县气象局分别于3月底前完成整改。"
  await correct(text)
  expect(await titles()).toEqual(["县交通局于3月底前完成整改。", "县林业局于3月底前完成整改。"])
  expect(await behind()).toMatchObject([{ lacking: ["县气象局"] }])
  const { title, kind } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
  const times = { startsAt: at("2027-01-15", "09:00"), endsAt: at("2027-01-15", "10:00") }
  const next = await db().meeting.create({ data: { eventId, title, kind, ...times } })
  const open = (await openDecisionsBefore(next.id)).filter((item) => item.title.endsWith("局于3月底前完成整改。"))
  expect(open.map(({ unit }) => unit).sort()).toEqual(["县交通局", "县林业局"])
})

test("an opinion is signed as its signer has worded it, until the minutes change", async () => {
  const { organiser, checker, eventId, meetingId, partId, read, seen } = await begun("worded", [
    { id: "t", kind: "text", text: "张三：我走访的三个村都没有动工。" },
    { id: "a", kind: "text", text: "县交通局局长：一定整改。" },
    { id: "b", kind: "text", text: "同时请人大继续支持。" },
    DECIDED,
  ])
  await db().meeting.update({ where: { id: meetingId }, data: { kind: "STANDING_COMMITTEE" } })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  const acceptedGaps = gapsKey(paperGapsOf(await read()).toSign)
  accepted(await signMinutes(checker, { ...(await seen()), acceptedGaps }, NOW))
  accepted(await issueMinutes(organiser, await seen(), NOW))
  const opinion = async () => (await opinionsOf(await read()))[0] ?? expect.unreachable()
  expect((await opinion()).body.map(({ text }) => text)).toEqual(["我走访的三个村都没有动工。", DECIDED.text])
  const typed = { ...(await seen()), partId, addressee: "县政府", issuer: "县人大常委会", series: "云审", months: 2 }
  expect(codeOf(await signOpinion(checker, { ...typed, text: " " }, NOW))).toBe("opinion_empty")
  accepted(await signOpinion(checker, { ...typed, text: "部分村尚未动工。\r\n\r\n村｜件数\r\n南坪｜3" }, NOW))
  const { signed, body } = await opinion()
  expect(signed?.paper.body.slice(1, -1).map(({ text }) => text)).toEqual(["部分村尚未动工。", "（见附件）"])
  expect(signed).toMatchObject({ isStale: false, paper: { tables: [{ rows: [["南坪", "3"]] }] } })
  expect(body[0]?.text).toBe("部分村尚未动工。")
  const followed = () => itemsWhere(db(), { sourceKind: "opinion", sourceId: signed?.id })
  expect(await followed()).toEqual([])
  const following = { ...typed, text: "部分村尚未动工。", addressee: "县政府、县法院", supervisorId: checker.id }
  expect(codeOf(await signOpinion(checker, { ...following, supervisorId: "nobody" }, NOW))).toBe("item_no_supervisor")
  for (const _ of [1, 2]) accepted(await signOpinion(checker, following, NOW))
  expect((await followed()).map(({ unit }) => unit).sort()).toEqual(["县政府", "县法院"])
  // 13 March 2027 is a Saturday.
  expect((await followed())[0]).toMatchObject({ due: "2027-03-15", title: expect.stringContaining("农村公路建设") })
  await db().minutesPart.update({ where: { id: partId }, data: { blocks: [DECIDED] } })
  expect(await opinion()).toMatchObject({ signed: { isStale: true }, body: [{ text: DECIDED.text }] })
})

test("a unit that is known only from its people is read by those who see them", { tags: "ci" }, async () => {
  const { organiser, read } = await begun("units", [DECIDED])
  const admin = await makeUser("chief", "ADMINISTRATOR")
  const other = await db().event.create({
    data: { title: "座谈会", shortTitle: "座谈会", startsOn: "2027-02-01", endsOn: "2027-02-01" },
  })
  await db().person.create({
    data: { name: "覃明", unit: "县水利局", participations: { create: { eventId: other.id, category: "DEPUTY" } } },
  })
  const unitsRead = async (actor: typeof admin) =>
    readDecision("县水利局于6月底前修好水渠。", (await decisionChoices(actor, await read())).context).units
  expect([await unitsRead(admin), await unitsRead(organiser)]).toEqual([["县水利局"], []])
})

test("minutes that were signed in the first wording are neither stale nor changed, and are corrected in it", {
  tags: "ci",
}, async () => {
  const { organiser, checker, meetingId, partId, read, seen, answer } = await begun("listed", [DECIDED])
  await answer({ owner: "何建军" })
  const acceptedGaps = gapsKey(paperGapsOf(await read()).toSign)
  accepted(await signMinutes(checker, { ...(await seen()), acceptedGaps }, NOW))
  const paper = JSON.parse(readFileSync("tests/fixtures/frozen/minutes-1.json", "utf8"))
  await db().letter.update({ where: { id: (await read()).row?.letterId ?? "" }, data: { paper } })
  accepted(await issueMinutes(organiser, await seen(), NOW))
  accepted(await stepMinutes(organiser, { meetingId, step: "correct" }, NOW))
  expect((await read()).differences).toEqual([])
  await db().minutesPart.update({ where: { id: partId }, data: { blocks: [{ ...DECIDED, text: "修桥。" }] } })
  expect((await read()).differences).toMatchObject([{ is: expect.stringMatching(/^议定事项1：修桥。责任单位/) }])
})

test("new minutes have a series of their own beside the notice's, and a red head that names the county", async () => {
  const { organiser, eventId, opening: meetingId } = await smallSession("series")
  const settings = { issuer: "云溪县人大常委会办公室", series: "云人常办" }
  await db().body.create({ data: { name: "主任会议", kind: "list", settings, events: { connect: { id: eventId } } } })
  accepted(await draftLetter(organiser, { eventId, kind: "meeting", meetingId: null }))
  accepted(await startMinutes(organiser, { meetingId }, NOW))
  const { head } = (await minutesFor(organiser, meetingId, NOW))?.written ?? {}
  expect(head).toMatchObject({ mark: "云溪县人大常委会主任会议纪要", series: "云人常纪" })
})

test("an opinion to the county's organs is followed up with the units that the office has for them", async () => {
  const { checker, eventId, meetingId, partId, seen } = await issuedWith("organs", DECIDED.text)
  await db().meeting.update({ where: { id: meetingId }, data: { kind: "STANDING_COMMITTEE" } })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  await db().unit.createMany({ data: [{ name: "县人民政府" }, { name: "县监察委员会" }], skipDuplicates: true })
  await db().person.create({ data: { name: "覃检", unit: "县检察院" } })
  const addressee = "云溪县人民政府、云溪县人民检察院、青川县监察委员会"
  const typed = { partId, addressee, issuer: "云溪县人大常委会", series: "云审", months: 2, supervisorId: checker.id }
  accepted(await signOpinion(checker, { ...(await seen()), ...typed }, NOW))
  const items = await itemsWhere(db(), { sourceKind: "opinion", sourcePath: { contains: meetingId } })
  expect(items.map(({ unit }) => unit).sort()).toEqual(["县人民政府", "县检察院", "青川县监察委员会"])
})
