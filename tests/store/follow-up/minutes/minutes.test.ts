import mammoth from "mammoth"
import { beforeAll, expect, test } from "vitest"
import { deleteMeeting } from "@/lib/core/meetings/store/remove"
import { ownBulletins } from "@/lib/follow-up/minutes/queries/bulletins"
import { paperGapsOf } from "@/lib/follow-up/minutes/queries/gaps"
import { minutesFor } from "@/lib/follow-up/minutes/queries/minutes"
import { speechesOf } from "@/lib/follow-up/minutes/queries/speeches"
import { versionsFor } from "@/lib/follow-up/minutes/queries/versions"
import { changesBetween } from "@/lib/follow-up/minutes/rules/merge"
import { answerBulletinInput, writeBulletinInput } from "@/lib/follow-up/minutes/schema/bulletin"
import { decisionInput, HEAD_FIELDS } from "@/lib/follow-up/minutes/schema/minutes"
import type { Block } from "@/lib/follow-up/minutes/schema/text"
import { archivePart } from "@/lib/follow-up/minutes/store/archive"
import { answerBulletin, appointRecorder, writeBulletin } from "@/lib/follow-up/minutes/store/bulletins"
import { answerForDecision } from "@/lib/follow-up/minutes/store/decisions"
import { printBulletin, printMinutes } from "@/lib/follow-up/minutes/store/files"
import { issueMinutes, signMinutes, stepMinutes } from "@/lib/follow-up/minutes/store/issue"
import { editHead, editOutline } from "@/lib/follow-up/minutes/store/outline"
import { startMinutes } from "@/lib/follow-up/minutes/store/start"
import { restoreVersion, syncMinutes } from "@/lib/follow-up/minutes/store/text"
import type { UserActor } from "@/lib/kernel/actor"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { gapsKey } from "@/lib/kernel/official/gaps"
import { db } from "@/lib/platform/db"
import { lettersFor, ownLetter } from "@/lib/session/letters/queries"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { at, type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { filesAgree } from "@/tests/support/file-agrees"
import { textOf } from "@/tests/support/pdf-text"

freshDatabase()
filesAgree()
const NOW = at("2027-01-13", "11:00")
const WHEN = { now: NOW, locale: "zh-CN" } as const
let session: SmallSession
let meetingId: string
beforeAll(async () => {
  session = await smallSession()
  meetingId = session.opening
  await db().agendaItem.createMany({
    data: ["听取工作报告", "其他事项"].map((title, position) => ({ meetingId, title, position })),
  })
  await db().participation.update({ where: { id: session.people.李龚 }, data: { duty: "团长" } })
})

async function desk(id = meetingId) {
  const found = await minutesFor(session.organiser, id, NOW)
  if (!found?.row) throw new Error("no minutes")
  return {
    ...found,
    row: found.row,
    seen: { meetingId: id, revision: found.row.revision, acceptedGaps: gapsKey(paperGapsOf(found).toSign) },
    partId: found.written.items[0]?.id ?? "",
  }
}
const paragraph = (id: string, text: string, kind: Block["kind"] = "text"): Block => ({ id, kind, text })
async function type(actor: UserActor, nonce: string, was: Block[], is: Block[]) {
  const { id: partId, minutesId } = await db().minutesPart.findFirstOrThrow({ where: { title: "听取工作报告" } })
  const saves = [{ partId, nonce, stint: "first", changes: changesBetween(was, is) }]
  return syncMinutes(actor, meetingId, { minutesId, saves, known: [{ id: partId, revision: 0 }] }, NOW)
}
async function setHead(change: object) {
  const { head } = (await desk()).written
  return editHead(
    session.organiser,
    { meetingId, head: { ...head, ...change }, shown: HEAD_FIELDS.map((field) => fingerprint(head[field])) },
    NOW,
  )
}
const pdfText = async (bytes: Buffer) =>
  (await textOf(bytes))
    .flatMap(({ boxes }) => boxes.map(({ text }) => text))
    .join("")
    .replace(/\s/g, "")
const spoken = async (name: string) => {
  const { id } = await db().person.findFirstOrThrow({ where: { name } })
  return (await speechesOf([id], { from: "2027-01-01", until: "2027-12-31" })).map(({ subject }) => subject)
}

test("minutes begin filled in, lose no typing, are signed by a second person, and their decisions open the next meeting", async () => {
  const { organiser, second, checker, outsider, eventId } = session
  expect(codeOf(await startMinutes(checker, { meetingId }, NOW))).toBe("not_allowed")
  expect((await Promise.all([1, 2].map(() => startMinutes(organiser, { meetingId }, NOW)))).map(codeOf)).toEqual([
    "accepted",
    "accepted",
  ])
  const { written, partId } = await desk()
  expect(written.items.map(({ title }) => title)).toEqual(["听取工作报告", "其他事项"])
  expect(written.head).toMatchObject({
    present: expect.stringMatching(/^李龚、..、..、..$/),
    opening: "2027年1月13日，李龚在人民会堂大礼堂主持召开第一次全体会议。现将会议情况纪要如下：",
  })
  expect(await minutesFor(outsider, meetingId, NOW)).toBeNull()
  expect(codeOf(await deleteMeeting(organiser, { eventId, meetingId, confirmed: true }))).toBe("meeting_has_minutes")

  const first = [paragraph("a", "张三：建议三月修路。"), paragraph("n", "会场停电五分钟。", "note")]
  accepted(await type(organiser, "one", [], first))
  accepted(await editOutline(organiser, { meetingId, partId, edit: "remove" }, NOW))
  const decided = paragraph("d", "请交通局修通南坪公路", "decision")
  accepted(await type(second, "two", first, [paragraph("a", "张三：建议四月修路。"), ...first.slice(1), decided]))
  const late = [paragraph("a", "张三：建议五月修路。"), ...first.slice(1)]
  for (const _ of [1, 2]) accepted(await type(organiser, "three", first, late))
  const clashing = (await desk()).written.items[0]?.blocks ?? []
  expect(clashing.map(({ kind }) => kind)).toEqual(["text", "clash", "note", "decision"])
  expect([codeOf(await type(outsider, "x", [], first)), codeOf(await type(checker, "x", [], first))]).toEqual([
    "no_such_minutes",
    "not_allowed",
  ])
  expect(await spoken("张三")).toEqual(["听取工作报告"])

  const sign = async (actor = checker) => signMinutes(actor, (await desk()).seen, NOW)
  expect([codeOf(await sign(second)), codeOf(await sign())]).toEqual(["letter_own", "minutes_clash"])
  accepted(await type(organiser, "four", clashing, []))
  expect(await spoken("张三")).toEqual([])
  const { versions = [], comparison = [] } = (await versionsFor(checker, meetingId, {})) ?? {}
  expect(comparison.flatMap(({ pieces }) => pieces.map(({ how }) => how))).toEqual(Array(4).fill("removed"))
  accepted(await restoreVersion(organiser, { meetingId, partId, number: versions[1]?.number ?? 0 }, NOW))
  accepted(
    await type(
      organiser,
      "five",
      clashing,
      clashing.filter(({ kind }) => kind !== "clash"),
    ),
  )

  const answer = (fields: object) =>
    answerForDecision(organiser, decisionInput.parse({ meetingId, partId, blockId: "d", ...fields }), NOW)
  const whole = { owner: "赵四", unit: "交通局", supervisorId: checker.id, due: "10个工作日" }
  for (const [field, what] of Object.entries({ unit: "责任单位", supervisorId: "督办人", due: "完成时限" })) {
    accepted(await answer({ ...whole, [field]: "" }))
    expect(paperGapsOf(await desk()).toSend[0]?.sentence).toContain(`的${what}尚未确定`)
  }
  expect(codeOf(await answer({ ...whole, due: "2027-01-12" }))).toBe("decision_due_early")
  expect(codeOf(await answer({ ...whole, owner: checker.name }))).toBe("item_supervisor_does")
  accepted(await answer(whole))
  expect(codeOf(await sign())).toBe("letter_lacks")
  accepted(await setHead({ issuer: "云溪县人大常委会办公室", series: "云人常纪" }))
  const submit = (signerId: string) => stepMinutes(organiser, { meetingId, step: "submit", signerId }, NOW)
  expect(codeOf(await submit(second.id))).toBe("minutes_no_signer")
  accepted(await submit(outsider.id))
  expect((await minutesFor(outsider, meetingId, NOW))?.stage).toBe("submitted")
  const unread = (await desk()).seen
  accepted(await type(organiser, "six", [], [paragraph("e", "会议同意工作报告。")]))
  expect(codeOf(await signMinutes(checker, unread, NOW))).toBe("changed_meanwhile")
  accepted(await sign())

  const send = async () => issueMinutes(organiser, (await desk()).seen, NOW)
  accepted(await type(organiser, "seven", [], [paragraph("f", "迟到的一段。")]))
  expect(codeOf(await send())).toBe("letter_unsigned")
  accepted(await sign())
  await db().meeting.update({ where: { id: meetingId }, data: { title: "第2次全体会议", revision: 9 } })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  expect(codeOf(await send())).toBe("minutes_stale")
  accepted(await sign())
  expect((await Promise.all([send(), send()])).map(codeOf).sort()).toEqual(["accepted", "minutes_issued"])
  expect(await db().noticeRecipient.count()).toBe(4)
  expect(await db().followUpItem.findMany({ include: { owner: true, unit: true } })).toMatchObject([
    {
      title: decided.text,
      askerName: "李龚",
      due: "2027-01-27",
      supervisorId: checker.id,
      owner: { name: "赵四" },
      unit: { name: "交通局" },
    },
  ])
  expect(codeOf(await type(organiser, "eight", [], [paragraph("g", "太迟了。")]))).toBe("minutes_issued")
  expect((await lettersFor(organiser, eventId))?.letters).toEqual([])

  const print = async (file: "pdf" | "docx" | "record") =>
    accepted(await printMinutes(checker, { meetingId, file }, WHEN)).bytes
  const paper =
    /^云溪县人大常委会办公室会议纪要云人常纪〔2027〕1号第2次全体会议纪要.*一、听取工作报告张三：建议四月修路。请交通局修通南坪公路。此项工作由赵四负责，于2027年1月27日前完成。.*出席：李龚、/
  expect(await pdfText(await print("pdf"))).toMatch(paper)
  expect((await mammoth.extractRawText({ buffer: await print("docx") })).value.replace(/\s/g, "")).toMatch(paper)
  expect(await pdfText(await print("record"))).toContain("会场停电五分钟。")

  const step = (name: "correct" | "dropCorrection" | "remove") => stepMinutes(organiser, { meetingId, step: name }, NOW)
  accepted(await step("correct"))
  accepted(await step("dropCorrection"))
  expect((await desk()).stage).toBe("issued")
  accepted(await step("correct"))
  accepted(await setHead({ observers: "周海燕" }))
  expect([await step("dropCorrection"), await step("remove"), await answer(whole)].map(codeOf)).toEqual([
    "minutes_corrected",
    "minutes_issued",
    "decision_issued",
  ])
  accepted(await type(organiser, "nine", [decided], [{ ...decided, text: "请交通局修通南平公路" }]))
  const explain = (reason: string) =>
    stepMinutes(organiser, { meetingId, step: "submit", signerId: checker.id, reason }, NOW)
  expect([await sign(), await explain("")].map(codeOf)).toEqual(["minutes_reason_needed", "minutes_reason_needed"])
  accepted(await explain("地名有误"))
  const marked = (await desk()).differences.map(({ pieces }) => pieces.filter(({ how }) => how !== "same"))
  expect(marked).toEqual([
    [
      { how: "removed", text: "坪" },
      { how: "added", text: "平" },
    ],
    [{ how: "added", text: "列席：周海燕" }],
  ])
  await db().person.updateMany({ data: { email: "a@example.cn" } })
  await db().outboxMessage.deleteMany()
  // The signature sends a correction, under the old number even in the next year.
  accepted(await signMinutes(checker, (await desk()).seen, at("2028-01-03", "09:00")))
  const corrected = await desk()
  expect([corrected.stage, corrected.paper?.number, corrected.paper?.body[0]?.text]).toEqual([
    "issued",
    "云人常纪〔2027〕1号",
    "本件为更正件，以本件为准。更正人：organiser。更正理由：地名有误。",
  ])
  expect(await db().followUpItem.findMany()).toMatchObject([{ title: "请交通局修通南平公路" }])
  const told = await db().notice.findUniqueOrThrow({
    where: { id: corrected.row.letter?.noticeId ?? "" },
    include: { recipients: true },
  })
  // All four readers, and 周海燕, who is newly listed. 赵四 hears of his item too.
  expect(told.recipients).toHaveLength(5)
  expect(told.recipients.map(({ participationId }) => participationId)).toContain(session.people.周海燕)
  expect(told.body).toMatch(/原文：.*南坪.*\n更正为：.*南平/)
  expect(told.body).not.toContain("建议四月修路")
  const mails = (await db().outboxMessage.findMany()).map(({ payload }) => JSON.stringify(payload))
  expect(mails).toHaveLength(6)
  expect(mails.filter((mail) => /请交通局修通南平公路 · .*地名有误/.test(mail))).toHaveLength(1)
  const participationId = session.people.王伟 ?? ""
  const copy = await db().noticeRecipient.findFirstOrThrow({ where: { participationId } })
  const read = await ownLetter({ kind: "delegate", eventId, participationId, name: "王伟" }, copy.id)
  expect(read?.id).toBe(corrected.row.letterId)

  // A second correction reaches all who have had the first.
  accepted(await step("correct"))
  accepted(await step("dropCorrection"))
  accepted(await step("correct"))
  expect(codeOf(await explain("无改动"))).toBe("minutes_unchanged")
  accepted(await type(organiser, "ten", [paragraph("f", "迟到的一段。")], [paragraph("f", "补记的一段。")]))
  accepted(await explain("用词不当"))
  accepted(await sign())
  expect([(await desk()).stage, await db().outboxMessage.count()]).toEqual(["issued", 11])
  const { papers } = await archivePart({ ...(await desk()), actor: organiser, ...WHEN })
  expect(papers.map(({ number }) => number)).toEqual([undefined, "云人常纪〔2027〕1号", "云人常纪〔2027〕1号"])
  expect(new Set(papers.map(({ key }) => key)).size).toBe(3)

  const times = { startsAt: at("2027-01-14", "09:00"), endsAt: at("2027-01-14", "10:00") }
  const next = await db().meeting.create({ data: { eventId, title: "第3次全体会议", kind: "PLENARY", ...times } })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  for (const id of [next.id, session.debate]) accepted(await startMinutes(organiser, { meetingId: id }, NOW))
  expect((await desk(next.id)).written.items[0]?.blocks[0]?.text).toBe(
    "“请交通局修通南平公路”由交通局赵四负责，时限为2027年1月27日，尚在办理。",
  )
  expect((await desk(session.debate)).written.items.map(({ title }) => title)).toEqual(["会议内容"])

  // A decision is struck out, and all readers are told: 赵四 of his item too.
  accepted(await step("correct"))
  accepted(await type(organiser, "eleven", [{ ...decided, text: "请交通局修通南平公路" }], []))
  const struck = { meetingId, step: "submit", signerId: checker.id, reason: "未作决定" } as const
  accepted(await stepMinutes(organiser, struck, NOW))
  accepted(await sign())
  const all = (await db().outboxMessage.findMany()).map(({ payload }) => JSON.stringify(payload))
  expect([/删除：请交通局/, /已从纪要中删除/].map((words) => all.filter((mail) => words.test(mail)).length)).toEqual([
    5, 1,
  ])
  await db().person.updateMany({ where: { name: { notIn: ["李龚", "张三"] } }, data: { email: "" } })
})

test("a bulletin is written by its recorder alone, and counts once the head has confirmed the text that they read", async () => {
  const { eventId, organiser, people } = session
  const link = (name: string) => ({ kind: "delegate", eventId, participationId: people[name] ?? "", name }) as const
  const { id: groupId } = await db().group.findFirstOrThrow({ where: { eventId, shortName: "城关镇" } })
  const write = (name: string, revision: number, text: string, day = "2027-01-13") =>
    writeBulletin(link(name), writeBulletinInput.parse({ eventId, groupId, day, revision, text }), NOW)
  accepted(await appointRecorder(organiser, { eventId, groupId, participationId: people.周海燕 ?? "" }, NOW))
  expect([await write("王伟", 0, "正文"), await write("周海燕", 0, "正文", "2027-02-01")].map(codeOf)).toEqual([
    "no_such_delegation",
    "bulletin_day_outside",
  ])
  for (const _ of [1, 2]) accepted(await write("周海燕", 0, "王伟代表说，要修桥。\r\n李龚：同意。"))
  expect(codeOf(await write("周海燕", 0, "另一个窗口"))).toBe("bulletin_changed")
  const { id: bulletinId } = await db().bulletin.findFirstOrThrow()
  const answer = (name: string, revision: number, fields: object = {}) =>
    answerBulletin(
      link(name),
      answerBulletinInput.parse({ eventId, bulletinId, revision, answer: "confirmed", ...fields }),
      NOW,
    )
  expect(
    [await answer("周海燕", 1), await answer("张三", 1), await answer("李龚", 1, { answer: "returned" })].map(codeOf),
  ).toEqual(["no_such_bulletin", "no_such_bulletin", "bulletin_note_needed"])
  accepted(await answer("李龚", 1, { answer: "returned", note: "是修路" }))
  accepted(await write("周海燕", 1, "王伟代表说，要修路。"))
  expect([codeOf(await answer("李龚", 1)), await spoken("王伟")]).toEqual(["bulletin_changed", []])
  accepted(await answer("李龚", 2))
  expect([await spoken("王伟"), await spoken("李龚")]).toEqual([["城关镇代表团"], []])
  expect(await pdfText(accepted(await printBulletin(organiser, { eventId, bulletinId, file: "pdf" })).bytes)).toMatch(
    /^云溪县人大会议简报第1期.*城关镇代表团1月13日审议情况王伟代表说，要修路。记录：周海燕审核：李龚/,
  )
  accepted(await write("周海燕", 2, "王伟代表说，要尽快修路。"))
  expect(await db().bulletin.findFirstOrThrow()).toMatchObject({ state: "sent", number: 1, confirmedBy: "" })
  expect(await db().outboxMessage.count({ where: { kind: "bulletin" } })).toBe(3)
  expect(await ownBulletins(link("张三"))).toMatchObject({ recorded: [], headed: [] })
})
