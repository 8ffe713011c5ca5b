import { afterAll, beforeAll, beforeEach, expect, test, vi } from "vitest"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { asEdit } from "@/lib/platform/editing"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { reviewCorrection } from "@/lib/workflows/editing/store/review-correction"
import { reviewCorrectionInput } from "@/lib/workflows/small-meetings/schema"
import { correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { setMeetingChecker } from "@/lib/workflows/small-meetings/store/office"
import { freshDatabase } from "@/tests/support/database"
import { accepted } from "@/tests/support/small-office"
import { makeUser } from "@/tests/support/users"
import { type SentMeeting, sentMeeting } from "./sent-meeting"

freshDatabase()

let sent: SentMeeting
beforeAll(async () => {
  vi.stubEnv("SMTP_URL", "smtp://127.0.0.1:1")
  sent = await sentMeeting()
})
beforeEach(() => sent.reset())
afterAll(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

const inputWith = async (change) =>
  reviewCorrectionInput.parse({ ...(await sent.form()), ...(await sent.seen()), ...change })
const review = async (change, actor = sent.admin) =>
  reviewCorrection(actor, await inputWith(change), clock.now(), "zh-CN")
const counts = () =>
  Promise.all([db().planVersion.count(), db().outboxMessage.count(), db().auditEntry.count(), db().step.count()])

test.each([
  ["a later start", () => ({ from: "15:00", to: "16:00" }), /改为 15:00/, 4],
  ["another room", () => ({ roomId: sent.hallId }), /大会议室/, 4],
  ["somebody more", () => ({ personIds: sent.personIds }), /林芳/, 1],
  ["somebody less", () => ({ without: [sent.personIds[3]] }), /沈军移出名单/, 1],
])("the review of %s saves nothing, and shows the mails that saving writes", async (_, change, sentence, least) => {
  const before = [await counts(), await sent.form()]
  const { changes, messages, agreed } = accepted(await review(change()))
  expect([await counts(), await sent.form()]).toEqual(before)
  expect(changes.join()).toMatch(sentence)
  expect(messages.people).toBeGreaterThanOrEqual(least)
  const input = await inputWith(change())
  accepted(
    await asEdit({ revision: null, own: [], agreed }, () => editPlan(correctMeeting)(sent.admin, input, clock.now())),
  )
  const written = await db().outboxMessage.findMany({ where: { sentAt: null } })
  expect(new Set(written.map(({ payload }) => payload.to)).size).toBe(messages.people)
  for (const { subject } of messages.texts) expect(written.map(({ payload }) => payload.subject)).toContain(subject)
})

test("the review shows the messages that a checker will release, and names the checker", async () => {
  const checker = await makeUser("何平", "CHECKER")
  accepted(await setMeetingChecker(sent.admin, { checkerId: checker.id }))
  const { checkerName, messages } = accepted(await review({ from: "15:00", to: "16:00" }))
  expect([checkerName, messages.people]).toEqual(["何平", 4])
  expect(await db().planVersion.count()).toBe(1)
})

test("the review refuses what saving refuses, and somebody who does not run the meeting", async () => {
  expect((await review({ from: "15:00", to: "16:00", revision: 99 })).ok).toBe(false)
  expect((await review({}, await makeUser("门岗", "DOOR"))).refusal.code).toBe("no_such_meeting")
})
