// @module-tag long
import mammoth from "mammoth"
import { expect, test } from "vitest"
import { enterAttendance } from "@/lib/day/attendance/store/enter"
import { voteInput } from "@/lib/day/votes/schema/vote"
import { annulVote, recordVote } from "@/lib/day/votes/store/vote"
import { savePollInput } from "@/lib/deputies/polls/schema/inputs"
import { announcePoll, issuePollBallots, typePollSheet } from "@/lib/deputies/polls/store/count"
import { approvePoll, savePoll } from "@/lib/deputies/polls/store/poll"
import { paperGapsOf } from "@/lib/follow-up/minutes/queries/gaps"
import { minutesFor } from "@/lib/follow-up/minutes/queries/minutes"
import { opinionsOf } from "@/lib/follow-up/minutes/queries/opinions"
import { minutesFileInput } from "@/lib/follow-up/minutes/schema/minutes"
import { printMinutes } from "@/lib/follow-up/minutes/store/files"
import { issueMinutes, signMinutes, stepMinutes } from "@/lib/follow-up/minutes/store/issue"
import { startMinutes } from "@/lib/follow-up/minutes/store/start"
import { gapsKey } from "@/lib/kernel/official/gaps"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { agendaInput } from "@/lib/session/documents/schema/agenda"
import { printAgenda } from "@/lib/session/documents/store/agenda"
import { draftLetter } from "@/lib/session/letters/store/letters"
import { submitLetter } from "@/lib/session/letters/store/submit"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupText, sayTo } from "@/lib/workflows/by-hand/rules/texts"
import { tickLines } from "@/lib/workflows/by-hand/store/tick"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { meetingPapers } from "@/lib/workflows/meeting-page/queries/papers"
import { accepted, published } from "@/tests/store/workflows/publishing/flow"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()
const NOW = at("2027-01-13", "11:00")
const WHEN = { now: NOW, locale: "zh-CN" } as const
const REPORT = "听取和审议县人民政府关于农村公路建设情况的报告"
const wordsIn = async (buffer: Buffer): Promise<string> =>
  (await mammoth.extractRawText({ buffer })).value.replace(/\s/g, "")

/** Minutes of a report, under which these paragraphs stand, and of a poll. 李龚 chairs, and 邓永刚 and 蒋春华 are observers. */
async function begun(name: string, paragraphs: string[]) {
  const session = await smallSession(name)
  const { organiser, checker, eventId, people, opening: meetingId } = session
  const agenda = [
    { title: REPORT, speaker: "县交通运输局局长" },
    { title: "票决2027年民生实事项目", speaker: "" },
  ]
  await db().agendaItem.createMany({ data: agenda.map((item, position) => ({ ...item, meetingId, position })) })
  await published(session)
  for (const person of [{ name: "邓永刚", unit: "县交通运输局", post: "局长" }, { name: "蒋春华" }])
    await db().person.create({ data: { ...person, participations: { create: { eventId, category: "OBSERVER" } } } })
  accepted(await startMinutes(organiser, { meetingId }, NOW))
  await db().minutes.update({
    where: { meetingId },
    data: { head: { issuer: "云溪县人大常委会办公室", series: "云人常纪" } },
  })
  const blocks = paragraphs.map((text, nth) => ({ id: `b${nth}`, kind: "text", text }))
  await db().minutesPart.updateMany({ where: { minutes: { meetingId }, title: REPORT }, data: { blocks } })
  const participationIds = ["李龚", "王伟", "张三"].map((one) => people[one] ?? "")
  const came = { participationIds, kind: "IN", way: "paper", time: "08:20", reason: "签到表" } as const
  accepted(await enterAttendance(organiser, { eventId, meetingId, ...came }, NOW))
  const read = async () => (await minutesFor(organiser, meetingId, NOW)) ?? expect.unreachable()
  const sign = async () => {
    const acceptedGaps = gapsKey(paperGapsOf(await read()).toSign)
    accepted(await signMinutes(checker, { meetingId, revision: (await read()).row?.revision ?? 0, acceptedGaps }, NOW))
  }
  const poll = async () => {
    const terms = {
      electionId: null,
      title: "票决民生实事项目",
      colour: "pink",
      kind: "projects",
      lines: "修路\n供水",
      places: 1,
    }
    const saved = accepted(await savePoll(organiser, savePollInput.parse({ eventId, meetingId, ...terms }), NOW))
    const ask = { eventId, meetingId, ...saved }
    accepted(await approvePoll(organiser, ask, NOW))
    accepted(await issuePollBallots(organiser, { ...ask, issued: 3, headCountId: "" }, NOW))
    const candidates = [3, 0].map((yes) => ({ for: yes, against: 3 - yes, abstain: 0 }))
    const sheet = { ...ask, boxId: "1", returned: 3, posts: [{ valid: 3, void: 0, candidates, others: [] }] }
    for (const typist of [organiser, checker]) accepted(await typePollSheet(typist, sheet, NOW))
    accepted(await announcePoll(organiser, ask, NOW))
  }
  const printed = async (file: string): Promise<string> =>
    wordsIn(
      accepted(await printMinutes(checker, minutesFileInput.parse({ meetingId, file, format: "docx" }), WHEN)).bytes,
    )
  const papers = async () => {
    const page = await meetingPageFor(organiser, meetingId, "zh-CN", at("2027-01-13", "07:00"))
    return meetingPapers(organiser, page ?? expect.unreachable(), "zh-CN", NOW)
  }
  return { ...session, meetingId, read, sign, poll, printed, papers }
}

test("a confirmed poll stands under its item, and its papers are among those of the meeting", async () => {
  const { poll, printed, papers } = await begun("poll", ["会议认为，成效明显。"])
  await poll()
  for (const file of ["pdf", "record"])
    expect
      .soft(await printed(file))
      .toMatch(/二、票决2027年民生实事项目会议进行了民生实事项目票决。.*修路.{0,4}赞成3票.*供水.*出席/)
  const ofPoll = (await papers()).during.filter(({ label }) => label.includes("票决"))
  expect(ofPoll.map(({ pdf }) => /polls\?paper=(\w+)/.exec(pdf ?? "")?.[1])).toEqual(["all", "result"])
})

test("a later poll outdates a signature, but not one from before minutes told of polls", async () => {
  const { poll, sign, read, printed, organiser, meetingId } = await begun("signed", ["会议认为，成效明显。"])
  await sign()
  await poll()
  expect((await read()).isStale).toBe(true)
  await db().$executeRaw`UPDATE "Letter" SET content = content - 'tellsPolls'`
  expect((await read()).isStale).toBe(false)
  expect(await printed("pdf")).not.toContain("修路")
  expect(await printed("record")).toContain("修路")

  accepted(await issueMinutes(organiser, { meetingId, revision: (await read()).row?.revision ?? 0 }, NOW))
  accepted(await stepMinutes(organiser, { meetingId, step: "correct" }, NOW))
  expect(JSON.stringify((await read()).differences)).toContain("修路")
  accepted(await stepMinutes(organiser, { meetingId, step: "dropCorrection" }, NOW))
})

test("the chair is named with their office, except on minutes that were signed without it", async () => {
  const { sign, read, people, eventId, meetingId } = await begun("chair", ["会议认为，成效明显。"])
  const changed = () => db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  await db().meeting.update({ where: { id: meetingId }, data: { kind: "STANDING_COMMITTEE", chairText: "李龚" } })
  await changed()
  await sign()
  await db().person.updateMany({
    where: { participations: { some: { id: people.李龚 } } },
    data: { post: "县人大常委会主任" },
  })
  await changed()
  expect((await read()).isStale).toBe(false)
  await db().minutes.update({ where: { meetingId }, data: { letterId: null } })
  expect((await read()).written.head.opening).toContain("，县人大常委会主任李龚")
})

test("an opinion has no words of the reporter or of an observer, and says whose it leaves out", async () => {
  const { read, meetingId, eventId } = await begun("opinion", [
    "张三：危桥要改造。",
    "邓永刚：我们将认真整改。",
    "一是排查危桥。",
    "同时请人大继续支持我们的工作。",
    "王伟认为养护要跟上。",
    "县交通运输局局长表示，年内完成。",
    "副县长蒋春华：县政府一定落实好。",
    "会议要求，邓永刚提出整改方案。",
  ])
  await db().meeting.update({ where: { id: meetingId }, data: { kind: "STANDING_COMMITTEE" } })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  const [opinion] = await opinionsOf(await read())
  expect(opinion?.body.map(({ text }) => text)).toEqual([
    "危桥要改造。",
    "王伟认为养护要跟上。",
    "会议要求，邓永刚提出整改方案。",
  ])
  expect(opinion?.leftOut).toEqual(["邓永刚", "蒋春华"])
})

test("the agenda is a paper of the meeting, with numbered items and their reporters", async () => {
  const { papers, organiser, eventId } = await begun("agenda", [])
  const { word = "" } = (await papers()).before.find(({ label }) => label === "议程") ?? expect.unreachable()
  const input = agendaInput.parse({ ...Object.fromEntries(new URLSearchParams(word.split("?")[1])), eventId })
  expect(await wordsIn(accepted(await printAgenda(organiser, input, WHEN)).bytes)).toMatch(
    /议程2027年1月13日.*一、听取.*报告人：县交通运输局局长）；二、票决2027年民生实事项目。$/,
  )
})

test("a letter without its 代字 is not submitted", async () => {
  const { organiser, checker, eventId } = await smallSession("lacks")
  const { letterId } = accepted(await draftLetter(organiser, { eventId, kind: "meeting", meetingId: null }))
  await db().$executeRaw`UPDATE "Letter" SET content = content || '{"issuer": "云溪县人大常委会办公室", "series": ""}'`
  const { revision } = await db().letter.findUniqueOrThrow({ where: { id: letterId } })
  expect(
    JSON.stringify(await submitLetter(organiser, { eventId, letterId, revision, signerId: checker.id }, NOW)),
  ).toMatch(/letter_lacks.*series/)
})

/** Issued minutes with a vote of 3 to 0, which `recount` voids and enters as 2 to 1. */
async function issuedWithVote(name: string) {
  const minutes = await begun(name, ["会议认为，成效明显。"])
  const { organiser, checker, eventId, meetingId, read, sign } = minutes
  const vote = async (yes: number) => {
    const terms = { title: "关于调整预算的决定", method: "hands", share: "moreThanHalf", abstain: 0 }
    accepted(await recordVote(organiser, voteInput.parse({ eventId, meetingId, ...terms, yes, no: 3 - yes }), NOW))
  }
  await vote(3)
  await sign()
  const acceptedGaps = gapsKey(paperGapsOf(await read()).toSend)
  accepted(await issueMinutes(organiser, { meetingId, revision: (await read()).row?.revision ?? 0, acceptedGaps }, NOW))
  const recount = async () => {
    const { id: voteId } = await db().vote.findFirstOrThrow({ where: { headCount: { meetingId } } })
    accepted(await annulVote(organiser, { eventId, meetingId, voteId, reason: "计票有误" }, NOW))
    await vote(2)
  }
  const step = (to: "correct" | "dropCorrection" | "submit") =>
    stepMinutes(organiser, { meetingId, step: to, signerId: checker.id, reason: "计票有误" }, NOW)
  const line = async (words: RegExp) =>
    (await meetingPageFor(organiser, meetingId, "zh-CN", NOW))?.lines.find(({ text }) => words.test(text))
  return { ...minutes, recount, step, line }
}

test("corrected minutes replace the text that waits, and whoever was told hears the difference", async () => {
  const { organiser, eventId, people, recount, step, sign } = await issuedWithVote("untold")
  const t = wordsFor("zh-CN", "byHand")
  const matters = async () =>
    (await untoldFor(organiser, NOW, eventId)).matters.filter(({ title }) => title.includes("纪要"))
  const [first] = await matters()
  const told = { round: first.round, participationId: people.王伟, how: "direct", via: "" } as const
  accepted(await tickLines(organiser, told, NOW))
  await recount()
  accepted(await step("correct"))
  accepted(await step("submit"))
  await sign()
  const [matter, ...others] = await matters()
  expect([matter.title.slice(-2), matter.open.length, others]).toEqual(["更正", first.open.length, []])
  const textTo = (name: string) => sayTo(matter.open.find((line) => line.name === name) ?? expect.unreachable(), t)
  expect(textTo("王伟")).toMatch(/原文：.*赞成3票.*\n更正为：.*赞成2票/)
  for (const text of [textTo("张三"), groupText(matter, t)?.text]) {
    expect(text).toMatch(/本件为更正件.*成效明显.*赞成2票/s)
    expect(text).not.toMatch(/赞成3票|安排有调整/)
  }
  accepted(await tickLines(organiser, { round: matter.round, how: "group", via: "" }, NOW))
  expect(await matters()).toEqual([])
})

test("a voided vote is not counted, issued minutes say that they differ, and their correction can be dropped", async () => {
  const { recount, step, line, read } = await issuedWithVote("voided")
  expect(await line(/已印发/)).toMatchObject({ state: "done" })
  await recount()
  expect.soft((await line(/^表决/))?.text).toMatch(/^表决 1 项/)
  expect.soft(await line(/已印发/)).toMatchObject({ state: "attention", text: expect.stringContaining("不一致") })
  accepted(await step("correct"))
  accepted(await step("dropCorrection"))
  expect((await read()).stage).toBe("issued")
})
