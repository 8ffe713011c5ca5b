// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { addAttachment } from "@/lib/day/materials/store/attachments"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { draftLetterInput } from "@/lib/session/letters/schema"
import { draftLetter } from "@/lib/session/letters/store/letters"
import { printUnitPaper } from "@/lib/workflows/small-meetings/store/print"
import { loadUnitTable } from "@/lib/workflows/unit-table/queries/table"
import { pdfFile } from "@/tests/store/day/materials/papers"
import { call } from "@/tests/support/api/client"
import { freshDatabase } from "@/tests/support/database"
import { textOf } from "@/tests/support/pdf-text"
import { accepted } from "@/tests/support/small-office"
import { addressOf, EVERYBODY, type SentMeeting, sentMeeting } from "./sent-meeting"

freshDatabase({ forEachTest: true })

const LINK = "https://meeting.example.cn/dm/AbC123"
let sent: SentMeeting
beforeEach(async () => {
  vi.stubEnv("SMTP_URL", "smtp://127.0.0.1:1")
  sent = await sentMeeting()
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

const waitingFor = async (name: string): Promise<string> =>
  (await db().outboxMessage.findMany({ where: { sentAt: null } }))
    .filter(({ payload }) => payload.to === addressOf(name))
    .map(({ payload }) => `${payload.text}\n${payload.calendar?.place ?? ""}`)
    .join("\n")

test("a hybrid meeting sends its remote member to the link, and the others to the room", async () => {
  const { name: room } = await db().room.findFirstOrThrow({ where: { meetings: { some: { id: sent.meetingId } } } })
  await sent.edit({ joinUrl: LINK, onlineIds: [sent.personIds[1]] })
  const remote = await waitingFor("丁一")
  expect(remote).toContain("召开，您改为线上参加")
  expect(remote).toContain(`参会链接：${LINK}`)
  expect(remote).toContain(`线上 ${LINK}`)
  expect(remote).not.toMatch(new RegExp(`${room}|您的座位|提前`))
  const onSite = await waitingFor("高峰")
  expect(onSite).toContain(`${room}召开，线上参会方式以本通知为准`)
  expect(onSite).toContain("线上参会：丁一")
  expect(await sent.deliver()).toEqual(EVERYBODY)

  await sent.edit({ joinUrl: `${LINK}4` })
  const mails = await db().outboxMessage.findMany({ where: { sentAt: null } })
  const entries = mails.filter(({ payload }) => payload.calendar?.text.includes(`${LINK}4`))
  expect(entries.map(({ payload }) => payload.to).sort()).toEqual(EVERYBODY)
})

test("the API holds a meeting with a link and no room, and seats its people once it has one", async () => {
  const { token, personIds, hallId } = sent
  const fields = {
    title: "视频调度会",
    startsAt: "2027-04-06T09:00:00+08:00",
    endsAt: "2027-04-06T10:00:00+08:00",
    personIds,
  }
  const post = (body: object) => call(token, "POST /meetings", { ...fields, ...body })
  expect((await post({})).body).toMatchObject({ code: "no_room_or_link" })
  expect((await post({ joinUrl: "javascript:alert(1)" })).body).toMatchObject({
    code: "bad_input",
  })
  const { body: made } = await post({ joinUrl: LINK })
  expect(made).toMatchObject({ roomId: null, joinUrl: LINK })
  expect(await sent.seats(made.id)).toEqual({})
  const patch = async (body: object) => (await call(token, `PATCH /meetings/${made.id}`, body)).body
  expect(await patch({ roomId: hallId })).toMatchObject({ roomId: hallId, joinUrl: LINK })
  expect(Object.keys(await sent.seats(made.id))).toHaveLength(5)
  expect(await patch({ roomId: null })).toMatchObject({ roomId: null, joinUrl: LINK })
  expect(await patch({ joinUrl: "" })).toMatchObject({ code: "no_room_or_link" })
})

test("the table of attendees and its papers mark who attends online", async () => {
  const { admin, eventId, meetingId } = sent
  await sent.edit({ joinUrl: LINK, onlineIds: [sent.personIds[1]] })
  const when = { now: clock.now(), locale: "zh-CN" } as const
  const { rows } = await loadUnitTable(admin, eventId, when.now)
  expect.soft(rows.filter(({ isOnline }) => isOnline).map(({ name }) => name)).toEqual(["丁一"])
  const papers = [
    await printUnitPaper(admin, { meetingId, paper: "list", format: "pdf" }, when),
    await printUnitPaper(admin, { meetingId, paper: "sign-in", format: "pdf" }, when),
    await printDocument(
      admin,
      eventId,
      documentInput.parse({ kind: "sign-in", meeting: meetingId, version: "draft" }),
      when,
    ),
  ]
  for (const paper of papers) {
    const [{ boxes }] = await textOf(accepted(paper).bytes)
    expect.soft(boxes.filter(({ text }) => text.includes("线上"))).toHaveLength(1)
  }
})

test("the draft of the official notice names who attends online and the files, but not the link", {
  tags: "ci",
}, async () => {
  const { admin, eventId, meetingId } = sent
  const draft = async (): Promise<string> => {
    const input = draftLetterInput.parse({ eventId, kind: "meeting", meetingId: null })
    const { letterId: id } = accepted(await draftLetter(admin, input))
    return JSON.stringify((await db().letter.findUniqueOrThrow({ where: { id } })).content)
  }
  expect(await draft()).not.toMatch(/线上|会议材料/)
  await sent.edit({ joinUrl: LINK, onlineIds: [sent.personIds[1]] })
  accepted(await addAttachment(admin, { eventId, meetingId, agendaItem: "", file: pdfFile(["草案"], "预算草案.pdf") }))
  const text = await draft()
  expect(text).toContain("丁一线上参会，参会链接另行发送")
  expect(text).toContain("请会前阅读会议材料：《预算草案》")
  expect(text).not.toContain(LINK)
})
