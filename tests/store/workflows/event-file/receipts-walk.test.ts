// @module-tag long
import { expect, test, vi } from "vitest"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { answeredCopies, REACH } from "@/lib/core/notices/queries/receipts"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { snapshotOf } from "@/lib/workflows/readiness/queries/snapshot"
import { freshDatabase } from "@/tests/support/database"
import { expectFileAgrees } from "@/tests/support/file-agrees"
import { largeEvent, publishUnchecked } from "@/tests/support/large-event"
import { pickerOf, randomOf } from "@/tests/support/random"
import { makeUser } from "@/tests/support/users"

freshDatabase()

/** Few instants, so that "before", "at the same moment" and "after" all happen. */
const DAYS = [5, 6, 7, 8].map((day) => new Date(Date.UTC(2027, 0, day)))

type Stage = { eventId: string; meetingId: string; people: readonly string[]; versions: readonly string[] }

/** Replaces all notices, answers and visits by random ones. */
async function scatter(seed: number, { eventId, meetingId, people, versions }: Stage): Promise<void> {
  const random = randomOf(seed)
  const pick = pickerOf(random)
  const some = <T>(choices: readonly T[]): T[] => choices.filter(() => random(3) > 0)
  const perhaps = () => pick([null, null, ...DAYS])
  await db().presence.deleteMany()
  await db().notice.deleteMany()
  await db().personalLink.deleteMany()
  const notices = [...some(versions), null, null].map((versionId, at) => ({
    id: newId(),
    eventId,
    versionId,
    kind: versionId ? ("PUBLISHED" as const) : ("EXPLICIT" as const),
    asksAbout: pick(["EVENT", "MEETING", "NOTICE"] as const),
    meetingId: pick([null, meetingId]),
    title: `通知${at}`,
    body: "",
    wantsAnswer: random(4) > 0,
    answerBy: pick([...DAYS, null, new Date("2027-02-01")]),
    createdAt: pick(DAYS),
    authorId: "",
    authorName: "",
  }))
  await db().notice.createMany({ data: notices })
  await db().noticeRecipient.createMany({
    data: notices.flatMap(({ id: noticeId, kind }) =>
      (kind === "PUBLISHED" ? some(people) : [pick(people)]).map((participationId) => ({
        noticeId,
        participationId,
        readAt: random(4) === 0 ? pick(DAYS) : null,
        changes: [{ code: "person_added" }],
      })),
    ),
  })
  const scopes = [{}, { meetingId }, { noticeId: pick(notices).id }, { from: DAYS[0], to: DAYS[1] }]
  await db().presence.createMany({
    data: some(people).flatMap((participationId) =>
      some(some(scopes)).map((scope) => ({
        ...scope,
        participationId,
        answer: pick(["ATTEND", "LEAVE", "SUBSTITUTE"] as const),
        decision: pick([null, "PENDING", "APPROVED", "REFUSED"] as const),
        seenVersion: pick([null, 1, 2]),
        saidAt: pick(DAYS),
        decidedAt: perhaps(),
        endedAt: random(5) === 0 ? pick(DAYS) : null,
        saidById: "",
        saidByName: "",
      })),
    ),
  })
  await db().personalLink.createMany({
    data: some(people).map((participationId) => ({ participationId, tokenHash: newId(), lastOpenedAt: perhaps() })),
  })
}

test("file, checks and receipts say the same of any notices, answers and visits", async ({ onTestFinished }) => {
  const stopped = vi.spyOn(clock, "now").mockReturnValue(new Date("2027-01-11T06:00:00Z"))
  onTestFinished(() => stopped.mockRestore())
  const organiser = await makeUser("organiser", "ORGANISER")
  const { eventId, meetings } = await largeEvent(organiser, { people: 12, delegations: 2, meetings: 3, seated: 0 })
  for (const day of DAYS.slice(0, 3)) await publishUnchecked(organiser, eventId, day)
  await db().person.updateMany({ where: { id: { lt: "person-3" } }, data: { email: "deputy@example.org" } })
  await db().participation.update({ where: { id: "deputy-5" }, data: { category: "STAFF" } })
  const ids = (rows: readonly { id: string }[]) => rows.map(({ id }) => id)
  const stage = {
    eventId,
    meetingId: meetings[0] ?? "",
    people: ids(await db().participation.findMany({ orderBy: { id: "asc" } })),
    versions: ids(await db().planVersion.findMany({ orderBy: { number: "asc" } })),
  }
  const { event } = (await eventFor(organiser, eventId)) as EventAccess
  const reached = new Set<string>()
  for (let seed = 1; seed <= 40; seed++) {
    await scatter(seed, stage)
    await expectFileAgrees(eventId)
    const { notices, units } = await snapshotOf(event)
    // The page of receipts asks the same in SQL.
    const receipts = await db().$queryRaw<{ id: string; silent: boolean; reach: string }[]>`
      SELECT r."participationId" AS id, said.id IS NULL AS silent, ${REACH} AS reach FROM ${answeredCopies(eventId, null)}`
    expect(notices.unanswered.toSorted()).toEqual(ids(receipts.filter(({ silent }) => silent)).sort())
    expect(receipts.filter(({ id, reach }) => reach === "seen" && notices.unseen.includes(id))).toEqual([])
    for (const [name, list] of Object.entries({ ...notices, callsDue: units.callsDue }))
      if (Array.isArray(list) && list.length > 0) reached.add(name)
  }
  expect([...reached].sort().join(" ")).toBe(
    "callsDue leaveOpen leaves never outdated refusalUntold substituteOpen unanswered unseen",
  )
})
