import { expect, test, vi } from "vitest"
import { wholeSnapshot } from "@/lib/checks/queries/snapshot"
import { type EventAccess, eventFor } from "@/lib/events/queries/access"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { freshDatabase } from "@/tests/support/database"
import { expectFileAgrees } from "@/tests/support/file-agrees"
import { largeEvent, publishUnchecked } from "@/tests/support/large-event"
import { randomOf } from "@/tests/support/random"
import { makeUser } from "@/tests/support/users"

freshDatabase()

/** Few instants, so that "before", "at the same moment" and "after" all happen. */
const DAYS = [5, 6, 7, 8].map((day) => new Date(Date.UTC(2027, 0, day)))

type Stage = { eventId: string; meetingId: string; people: readonly string[]; versions: readonly string[] }

/** Replaces all notices, answers and visits by random ones. */
async function scatter(seed: number, { eventId, meetingId, people, versions }: Stage): Promise<void> {
  const random = randomOf(seed)
  const any = <T>(choices: readonly T[]): T => choices[random(choices.length)] as T
  const some = <T>(choices: readonly T[]): T[] => choices.filter(() => random(3) > 0)
  const perhaps = () => any([null, null, ...DAYS])
  await db().presence.deleteMany()
  await db().notice.deleteMany()
  await db().personalLink.deleteMany()
  const notices = [...some(versions), null, null].map((versionId, at) => ({
    id: newId(),
    eventId,
    versionId,
    kind: versionId ? ("PUBLISHED" as const) : ("EXPLICIT" as const),
    asksAbout: any(["EVENT", "MEETING", "NOTICE"] as const),
    meetingId: any([null, meetingId]),
    title: `通知${at}`,
    body: "",
    wantsAnswer: random(4) > 0,
    answerBy: any([...DAYS, null, new Date("2027-02-01")]),
    createdAt: any(DAYS),
    authorId: "",
    authorName: "",
  }))
  await db().notice.createMany({ data: notices })
  const [copy] = await db().itinerary.findMany({ take: 1 })
  await db().noticeRecipient.createMany({
    data: notices.flatMap(({ id: noticeId, kind }) =>
      (kind === "PUBLISHED" ? some(people) : [any(people)]).map((participationId) => ({
        noticeId,
        participationId,
        readAt: random(4) === 0 ? any(DAYS) : null,
        changes: copy?.changes ?? {},
      })),
    ),
  })
  const scopes = [{}, { meetingId }, { noticeId: any(notices).id }, { from: DAYS[0], to: DAYS[1] }]
  await db().presence.createMany({
    data: some(people).flatMap((participationId) =>
      some(some(scopes)).map((scope) => ({
        ...scope,
        participationId,
        answer: any(["ATTEND", "LEAVE", "SUBSTITUTE"] as const),
        decision: any([null, "PENDING", "APPROVED", "REFUSED"] as const),
        seenVersion: any([null, 1, 2]),
        saidAt: any(DAYS),
        decidedAt: perhaps(),
        endedAt: random(5) === 0 ? any(DAYS) : null,
        saidById: "",
        saidByName: "",
      })),
    ),
  })
  await db().personalLink.createMany({
    data: some(people).map((participationId) => ({ participationId, tokenHash: newId(), lastOpenedAt: perhaps() })),
  })
}

test("a file and the database say the same of any notices, answers and visits", async ({ onTestFinished }) => {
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
    const { notices, units } = await wholeSnapshot(event, {})
    for (const [name, list] of Object.entries({ ...notices, callsDue: units.callsDue }))
      if (Array.isArray(list) && list.length > 0) reached.add(name)
  }
  expect([...reached].sort().join(" ")).toBe(
    "callsDue leaveOpen leaves never outdated refusalUntold substituteOpen unanswered unseen",
  )
})
