// @module-tag long
import { beforeEach, expect, it } from "vitest"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { ownLetter } from "@/lib/session/letters/queries"
import type { LetterKind } from "@/lib/session/letters/schema"
import { editLetterInput } from "@/lib/session/letters/schema"
import { letterFile } from "@/lib/session/letters/store/files"
import { draftLetter, editLetter, sendLetter, signLetter } from "@/lib/session/letters/store/letters"
import { letterAsShown, signedLetter } from "@/tests/store/core/notices/signed-letter"
import { accepted, codeOf, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { at, type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { filesAgree } from "@/tests/support/file-agrees"
import { markedPdf } from "@/tests/support/marked-files"
import { textOf } from "@/tests/support/pdf-text"

freshDatabase({ forEachTest: true })
filesAgree()
let session: SmallSession
beforeEach(async () => {
  session = await smallSession()
})

const seen = (letterId: string, own = session) => letterAsShown(own, letterId)
async function edit(id: string, input: object, own = session) {
  const letter = await seen(id, own)
  return editLetter(
    own.organiser,
    editLetterInput.parse({ ...letter, edit: "fields", fields: { ...letter, ...input }, ...input }),
  )
}
async function draft(kind: LetterKind = "meeting", meetingId: string | null = null, own = session): Promise<string> {
  const { letterId } = accepted(await draftLetter(own.organiser, { eventId: own.eventId, kind, meetingId }))
  accepted(await edit(letterId, { issuer: "云溪县人大常委会办公室", series: "云人常办" }, own))
  return letterId
}
const sign = async (id: string, now = NOW, own = session) => signLetter(own.checker, await seen(id, own), now)
const send = async (id: string) => sendLetter(session.organiser, await seen(id), NOW)
const pdfText = async (id: string) =>
  (await textOf((await letterFile(id, "pdf"))?.bytes ?? Buffer.of()))
    .flatMap(({ boxes }) => boxes.map(({ text }) => text))
    .join("")
    .replace(/\s/g, "")
async function moveDebate(time = "15:00"): Promise<void> {
  await db().meeting.update({ where: { id: session.debate }, data: { startsAt: at("2027-01-13", time) } })
  await raiseDraft(db(), session.eventId)
}

it("needs a second person, loses its signature by an edit, follows the plan, and is frozen once sent", {
  tags: "ci",
}, async () => {
  const id = await draft("meeting", session.debate)
  expect(codeOf(await signLetter(session.organiser, await seen(id), NOW))).toBe("letter_own")
  expect(codeOf(await signLetter(session.organiser, { ...(await seen(id)), onPaperBy: "周明" }, NOW))).toBe(
    "letter_own",
  )
  accepted(await sign(id))
  await moveDebate()
  expect(codeOf(await send(id))).toBe("letter_stale")
  const before = await seen(id)
  accepted(await edit(id, { edit: "refill" }))
  expect(codeOf(await send(id))).toBe("letter_unsigned")
  expect(codeOf(await signLetter(session.checker, before, NOW))).toBe("changed_meanwhile")
  accepted(await sign(id))
  expect((await Promise.all([send(id), send(id)])).map(codeOf).sort()).toEqual(["accepted", "letter_sent"])
  await moveDebate("16:00")
  expect(codeOf(await edit(id, { edit: "remove" }))).toBe("letter_sent")
  expect(await pdfText(id)).toMatch(/云人常办〔2027〕1号.*2027年1月13日（星期三）15:00/)
  const copy = await db().noticeRecipient.findFirstOrThrow()
  const reader = {
    kind: "delegate",
    eventId: session.eventId,
    participationId: copy.participationId,
    name: "",
  } as const
  expect(await ownLetter(reader, copy.id)).toMatchObject({ id })
  expect(await ownLetter({ ...reader, participationId: session.people.张三 ?? "" }, copy.id)).toBeNull()
})

it("numbers without a gap or a repeat across events, and anew each year", async () => {
  const other = await smallSession("other")
  expect(codeOf(await sign(await draft("cancelled")))).toBe("letter_lacks")
  await Promise.all(
    [session, other, session, other].map(async (own) =>
      accepted(await sign(await draft("meeting", null, own), NOW, own)),
    ),
  )
  accepted(await sign(await draft(), at("2028-01-01", "00:10")))
  expect((await db().letter.findMany()).map(({ number }) => number.slice(4)).sort()).toEqual([
    "",
    ...[1, 2, 3, 4].map((nth) => `〔2027〕${nth}号`),
    "〔2028〕1号",
  ])
})

it("a change says old, new and why, to those it touches", async () => {
  await published(session)
  await moveDebate()
  await db().meeting.update({ where: { id: session.debate }, data: { note: "请于14:45前入场。" } })
  await published(session)
  await raiseDraft(db(), session.eventId)
  await published(session)
  const id = await draft("change")
  accepted(await edit(id, { reason: "上午的会议延长。" }))
  accepted(await sign(id))
  expect(accepted(await send(id)).recipients).toBe(2)
  expect(await pdfText(id)).toMatch(
    /上午的会议延长.*代表团审议的时间由.*14:30至17:00改为.*15:00至17:00，有关要求改为：请于14:45前入场。/,
  )
})

it.each([
  [7, false, "2027-01-06"],
  [3, false, "2027-01-08"],
  [7, true, "2027-01-04"],
])("%i days ahead (working days: %s) is by %s", async (leadDays, workingDays, day) => {
  const id = await draft()
  accepted(await edit(id, { leadDays, leadMonths: 0, workingDays }))
  expect((await seen(id)).dueAt).toBe(toMinutes(at(day, "23:59")))
})

it("takes only a document of its size as an annex, and hands it on unchanged", async () => {
  const id = await draft()
  const attach = async (name: string, content: string) =>
    codeOf(await edit(id, { edit: "attach", file: new File([content], name) }))
  expect([
    await attach("a.pdf", "<html>"),
    await attach("a.zip", "PK\x03\x04"),
    await attach("a.pdf", "%PDF".repeat(2 ** 21 + 1)),
  ]).toEqual(["upload_wrong_kind", "upload_wrong_kind", "upload_too_big"])
  expect(await attach("报告.pdf", "%PDF-1.7")).toBe("accepted")
  const fileId = (await seen(id)).uploads[0]?.id ?? ""
  expect(await letterFile(id, fileId)).toMatchObject({
    bytes: Buffer.from("%PDF-1.7"),
    contentType: "application/octet-stream",
  })
  expect(await letterFile(await draft(), fileId)).toBeNull()
})

it("refuses an annex that is marked as secret, and stores nothing", { tags: "ci" }, async () => {
  const id = await draft()
  for (const file of [new File(["%PDF-1.7"], "机密★1年 人事安排.pdf"), markedPdf()])
    expect(codeOf(await edit(id, { edit: "attach", file }))).toBe("file_marked_secret")
  expect(await db().letterFile.count({ where: { letterId: id } })).toBe(0)
})

it("tells namesakes of one delegation apart in its list of seats", async () => {
  const own = await smallSession("namesakes")
  for (const [name, unit] of [
    ["李龚", "农业局"],
    ["王伟", "卫生院"],
  ] as const)
    await db().participation.update({
      where: { id: own.people[name] },
      data: { person: { update: { name: "王伟", unit } } },
    })
  await published(own)
  expect(await pdfText(await signedLetter(own, ["seats"]))).toMatch(/王伟（农业局）城关镇代表团主席台/)
})
