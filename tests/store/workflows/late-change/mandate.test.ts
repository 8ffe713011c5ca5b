// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { ownPage } from "@/app/_link/home/own-page"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { eventFor } from "@/lib/core/events/queries/access"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave, withdrawLeave } from "@/lib/core/leave/store/request"
import { receiptLines, receiptsFor, receiptTallies } from "@/lib/core/notices/queries/receipts"
import { sumOf } from "@/lib/core/notices/rules/tally"
import { answerNotice } from "@/lib/core/notices/store/answer"
import { askedIn } from "@/lib/core/presence/queries/asked"
import { answerFields, leaveFields } from "@/lib/core/presence/schema"
import { lockPresence, sayPresence } from "@/lib/core/presence/store/say"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { signInDocument } from "@/lib/session/documents/rules/sign-in"
import { documentInput } from "@/lib/session/documents/schema"
import { prepare } from "@/lib/session/documents/store/print"
import { unitMembersOf } from "@/lib/session/unit-receipts/queries/units"
import { repliesInput } from "@/lib/session/unit-receipts/schema"
import { takeReplies } from "@/lib/session/unit-receipts/store/replies"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { outlookFor } from "@/lib/workflows/readiness/queries/outlook"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { freshDatabase } from "@/tests/support/database"
import { formFor, undoAndReview } from "@/tests/support/late-change"
import { accepted, codeOf, NOW } from "../publishing/flow"
import { at } from "../publishing/session"
import { busySession, EVERYTHING, NOTHING_HELD } from "./busy-session"
import { type LateDesk, lateDesk, later } from "./desk"

freshDatabase({ forEachTest: true })
beforeEach(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
afterEach(() => void vi.restoreAllMocks())

const ATTEND = answerFields.parse({ answer: "ATTEND" })
const loseMandate = (participationId: string, when = NOW, cause = "resigned") =>
  db().mandateChange.create({ data: { participationId, cause, at: when, basis: "决定" } })
const leaveOf = (late: LateDesk, name: string, scope = "event") =>
  late.asked({ what: "leave", who: late.idOf(name), scope }, { answers: late.chairedBy("张三") })

/** The desk has taken a deputy who has resigned out of the session, and that is published. */
async function takenOut(late: LateDesk, name: string) {
  const { eventId, checker } = late.session
  const participationId = late.idOf(name)
  await loseMandate(participationId)
  const { changeId, versionId } = accepted(await late.confirm(leaveOf(late, name)))
  accepted(await confirmUrgent(checker, versionId, later(6)))
  const { id: presenceId } = await db().presence.findFirstOrThrow({ where: { participationId, endedAt: null } })
  return { changeId, presenceId, delegate: { kind: "delegate", eventId, participationId, name } as const }
}

test("an ended mandate needs no reason or approver, is nowhere called leave, and is undone as any change", async () => {
  const busy = await busySession()
  const { eventId, organiser, id } = busy
  const { changeId } = await takenOut(busy, "李龚")
  expect(await busy.holds()).toEqual(NOTHING_HELD)
  const [{ path }] = accepted(await linkTokensFor(organiser, eventId, [id]))
  const page = await (await ownPage(path, new URLSearchParams())).text()
  expect(page).toContain("代表资格终止")
  expect(page).not.toContain("请假")
  const ask = documentInput.parse({ kind: "sign-in", meeting: busy.opening, version: "2" })
  const { paper } = accepted(await prepare(organiser, eventId, ask, { now: NOW, locale: "zh-CN" }))
  const [sheet] = signInDocument(paper, busy.opening).sheets
  expect(sheet.rows.find(({ name }) => name === "李龚").remark).toBe("资格终止")
  expect(sheet.total).toMatch(/^应到 1 人.*请假＿/)
  expect(await askedIn(organiser, eventId)).toEqual([])
  expect((await outlookFor(organiser, eventId, later(7))).changes).toEqual([])
  const lists = [receiptsFor(organiser, eventId, null), receiptLines(db(), eventId, null), unitMembersOf(eventId)]
  for (const list of await Promise.all(lists))
    expect(list.map(({ name }) => name).filter((name) => ["李龚", "王伟"].includes(name))).toEqual(["王伟"])
  expect(sumOf(await receiptTallies(eventId))).toMatchObject({ total: 5, away: 0 })

  const { versionId } = accepted(await undoAndReview(organiser, { eventId, changeId }, later(8)))
  accepted(await confirmUrgent(busy.checker, versionId, later(9)))
  expect([await busy.holds(), (await busy.seats()).李龚]).toEqual([EVERYTHING, "stage/0/2"])
  const { record } = await db().lateChange.findUniqueOrThrow({ where: { id: changeId } })
  const messages = await db().outboxMessage.findMany({ select: { payload: true } })
  const copies = await db().noticeRecipient.findMany({ select: { changes: true } })
  expect(JSON.stringify([record, messages, copies])).not.toContain("请假")
})

test("no phone, calendar, unit or refusal brings somebody without a mandate back", { tags: "ci" }, async () => {
  const late = await lateDesk()
  const { eventId, organiser, opening } = late.session
  await db().event.update({ where: { id: eventId }, data: { settings: { attendance: { leaveDays: 30 } } } })
  const { delegate, presenceId } = await takenOut(late, "赵四")
  const { participationId } = delegate
  const rows = await db().presence.findMany()
  const copy = await db().noticeRecipient.findFirstOrThrow({
    where: { participationId, notice: { wantsAnswer: true } },
  })
  const about = { meetingId: opening, from: null, to: null, noticeId: null }
  const tries = [
    await withdrawLeave(delegate, presenceId, later(7)),
    await answerNotice(delegate, copy.id, 2, ATTEND, later(7)),
    await askLeave(delegate, leaveFields.parse({ scope: "event", reason: "因病" }), 2, later(7)),
    // As the reply of a calendar is written.
    await inTransaction(async (tx) => {
      const person = await lockPresence(tx, eventId, participationId)
      return sayPresence(tx, delegate, person, { about, fields: ATTEND, seenVersion: null }, later(7))
    }),
    await decidePresence(organiser, presenceId, { decision: "REFUSED", note: "须出席" }, later(7)),
  ]
  expect(tries.map(codeOf)).toEqual(tries.map(() => "settled_by_mandate"))
  const receipt = repliesInput.parse({ eventId, lines: [{ participationId, answer: "ATTEND" }] })
  expect(codeOf(await takeReplies(organiser, receipt, later(7)))).toBe("no_such_person")
  expect(await db().presence.findMany()).toEqual(rows)
  const { findings } = await findingStream((await eventFor(organiser, eventId)).event)
  expect(findings.map(({ code }) => code)).not.toContain("leave_against_rules")
})

test("a mandate that ends at noon leaves the morning to the rules for leave", async () => {
  const late = await lateDesk()
  await loseMandate(late.idOf("王伟"), at("2027-01-13", "12:00"))
  const line = (await waitingFor(late.session.organiser, later(1))).find(({ code }) => code === "out_of_office")
  expect(new URL(line.href, "http://huiwu.test").searchParams.get("scope")).toBe("afternoon:2027-01-13")
  expect((await late.desk(leaveOf(late, "王伟", "afternoon:2027-01-13"))).bar).toBe("ended")
  expect(codeOf(await late.confirm(leaveOf(late, "王伟")))).toBe("needs_approver")
})

test("the desk tells a death and a suspension from an ended mandate", async () => {
  const late = await lateDesk()
  await loseMandate(late.idOf("王伟"), NOW, "suspended")
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: late.idOf("周海燕") } })
  await db().death.create({ data: { personId, day: "2027-01-01", ended: {} } })
  const bars = ["王伟", "周海燕", "赵四"].map(
    async (name) => (await formFor(late.session.organiser, leaveOf(late, name), later(5))).absence.bar,
  )
  expect(await Promise.all(bars)).toEqual(["suspended", "died", null])
})

test("when the mandate is put right, Today offers the undo", async () => {
  const late = await lateDesk()
  const { changeId } = await takenOut(late, "赵四")
  const offered = async () =>
    (await waitingFor(late.session.organiser, later(7))).filter(({ code }) => code === "comes_after_all")
  expect(await offered()).toEqual([])
  await db().mandateChange.deleteMany()
  expect(await offered()).toMatchObject([{ id: changeId, sentence: "赵四可以继续参加会议，安排尚未恢复" }])
})
