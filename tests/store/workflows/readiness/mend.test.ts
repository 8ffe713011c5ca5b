import { expect, test } from "vitest"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { runContent } from "@/lib/day/run-sheet/schema"
import { draftRunSheet, rewordScripts } from "@/lib/day/run-sheet/store/edit"
import { db } from "@/lib/platform/db"
import { letterContent } from "@/lib/session/letters/schema"
import { draftLetter } from "@/lib/session/letters/store/letters"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { mendFinding } from "@/lib/workflows/readiness/store/mend"
import { freshDatabase } from "@/tests/support/database"
import { accepted, codeOf } from "../publishing/flow"
import { at, smallSession } from "../publishing/session"

freshDatabase()

async function sessionWithFindings(tag: string) {
  const session = await smallSession(tag)
  const { eventId, organiser, checker } = session
  const found = async (wanted: string) => {
    const { event } = (await eventFor(organiser, eventId)) as EventAccess
    return (await findingStream(event, db())).findings.filter(({ code }) => code === wanted)
  }
  /** Takes the mend of the only finding of a code, which a checker may not, and which leaves none. Gives that finding. */
  const take = async (code: string) => {
    const findings = await found(code)
    expect(findings).toHaveLength(1)
    const input = { eventId, findingKey: findings[0]?.key ?? "" }
    expect(codeOf(await mendFinding(checker, input))).toBe("not_allowed")
    accepted(await mendFinding(organiser, input))
    expect(await found(code)).toEqual([])
    return findings[0]
  }
  return { ...session, found, take }
}

test("a slip in the host script is mended in every step, between fields, and nowhere else", async () => {
  const { eventId, organiser, opening: meetingId, take } = await sessionWithFindings("a")
  accepted(await draftRunSheet(organiser, { eventId, meetingId, template: "opening", revision: null }))
  const stored = async () => runContent.parse((await db().runSheet.findFirstOrThrow({ where: { meetingId } })).content)
  const ids = (await stored()).steps.map(({ id }) => id)
  const scripts = (ordinal: string) => [
    `{@李龚}宣布：现在举行第${ordinal}次全体会议。明天举行第二次全体会议。`,
    "请坐。",
    `第${ordinal}次全体会议到此结束。`,
  ]
  accepted(
    await rewordScripts(
      organiser,
      { eventId, meetingId, revision: 0 },
      ({ id }) => scripts("二")[ids.indexOf(id)] ?? "",
    ),
  )
  const finding = await take("script_differs")
  expect(finding?.evidence).toMatchObject({
    before: "…宣布：现在举行",
    wrong: "第二次全体会议",
    right: "第一次全体会议",
  })
  expect((await stored()).steps.slice(0, 3).map(({ script }) => script)).toEqual(scripts("一"))
})

test("a slip in a letter is mended until it is signed", async () => {
  const { eventId, organiser, opening: meetingId, found, take } = await sessionWithFindings("b")
  const { letterId: id } = accepted(await draftLetter(organiser, { eventId, kind: "meeting", meetingId }))
  const stored = async () => letterContent.parse((await db().letter.findFirstOrThrow({ where: { id } })).content)
  const content = { ...(await stored()), time: "1月13日（星期五）。", requirements: "请于1月13日（星期五）着正装。" }
  await db().letter.update({ where: { id }, data: { content, signedBy: "主任", signedAt: new Date() } })
  const [signed] = await found("letter_differs")
  expect(signed).toMatchObject({ evidence: { wrong: "星期五", right: "星期三" }, mend: undefined })
  expect(signed?.mendPath).toBe(`notices/letters?letter=${id}`)
  await db().letter.update({ where: { id }, data: { signedBy: "", signedAt: null } })
  await take("letter_differs")
  expect(await stored()).toEqual({
    ...content,
    time: "1月13日（星期三）。",
    requirements: "请于1月13日（星期三）着正装。",
  })
})

test("a slip in an agenda is mended there; one in the meeting's note opens the meeting", async () => {
  const { opening: meetingId, found, take } = await sessionWithFindings("c")
  const items = (name: string) => [
    { title: "奏唱国歌", speaker: "", minutes: 2 },
    { title: `${name}作说明`, speaker: name, minutes: null },
  ]
  await db().agendaItem.createMany({
    data: items("周海艳").map((item, position) => ({ ...item, meetingId, position })),
  })
  await take("name_misspelt")
  expect(await db().agendaItem.findMany({ where: { meetingId }, orderBy: { position: "asc" } })).toMatchObject(
    items("周海燕"),
  )
  await db().meeting.update({ where: { id: meetingId }, data: { note: "请周海艳带队" } })
  expect((await found("name_misspelt")).map((finding) => [finding.mend, finding.mendPath])).toEqual([
    [undefined, `schedule?meeting=${meetingId}`],
  ])
})

test("tasks of somebody on leave are offered to their backup, unless that one is away too", async () => {
  const { eventId, opening: meetingId, debate, people, found, take } = await sessionWithFindings("d")
  const staff = async (name: string) => {
    const { id: personId } = await db().person.create({ data: { name } })
    return (await db().participation.create({ data: { eventId, personId, category: "STAFF" } })).id
  }
  const [ownerId, backupId] = [await staff("陆翔"), await staff("苏波")]
  const task = { eventId, kind: "OTHER", title: "试音", ownerId, backupId, dueAt: at("2027-01-13", "08:00") }
  await db().task.createMany({ data: [meetingId, debate].map((id) => ({ ...task, meetingId: id })) })
  const leave = (participationId: string) => {
    const asked = { saidAt: new Date(0), saidById: people.周海燕 ?? "", saidByName: "" }
    return db().presence.create({
      data: { ...asked, participationId, meetingId, answer: "LEAVE", decision: "APPROVED" },
    })
  }
  await leave(ownerId)
  const { id } = await leave(backupId)
  expect((await found("task_owner_away")).map((finding) => [finding.mend, finding.mendPath])).toEqual([
    [undefined, `tasks?owner=${ownerId}`],
  ])
  await db().presence.delete({ where: { id } })
  expect((await take("task_owner_away"))?.evidence).toMatchObject({ wrong: "陆翔", right: "苏波" })
  const owners = await db().task.findMany({ where: { eventId, title: "试音" } })
  expect(Object.fromEntries(owners.map((row) => [row.meetingId, row.ownerId]))).toEqual({
    [meetingId]: backupId,
    [debate]: ownerId,
  })
})
