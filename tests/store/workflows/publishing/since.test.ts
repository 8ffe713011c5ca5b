import { beforeAll, expect, it } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { updateParticipant } from "@/lib/core/people/store/edit"
import { db } from "@/lib/platform/db"
import { publishPageData } from "@/lib/workflows/publishing/queries/page-data"
import { eventCounts } from "@/lib/workflows/readiness/queries/nav-marks"
import { overviewFor } from "@/lib/workflows/readiness/queries/overview"
import { findingsOfPages } from "@/lib/workflows/readiness/queries/page-findings"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { accepted, NOW, published } from "./flow"
import { type SmallSession, smallSession } from "./session"

freshDatabase()

let session: SmallSession
beforeAll(async () => {
  session = await smallSession()
  await published(session)
})
const overviewOf = async (actor = session.organiser) => {
  const found = await overviewFor(actor, session.eventId, NOW, () => [])
  if (!found) throw new Error("no overview")
  return found
}

it("saving eight times and taking it back is no difference, on the overview as on the page 发布", async () => {
  const id = session.people.王伟 ?? ""
  for (const post of ["局长", "科长", "主任", "书记", "局长", "科长", "主任", ""])
    accepted(await updateParticipant(session.organiser, { eventId: session.eventId, id, patch: { post } }))
  const { version, steps } = await overviewOf()
  expect(version?.since).toEqual({ people: 0, changes: 0 })
  expect(steps.find(({ step }) => step === "publish")?.done).toBe(true)
  expect((await publishPageData(session.organiser, session.eventId))?.next.people).toEqual([])
})

it("a meeting that moved is counted as the page 发布 counts it", async () => {
  const { eventId, debate, organiser } = session
  await db().meeting.update({ where: { id: debate }, data: { endsAt: new Date("2027-01-13T08:00:00Z") } })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  const people = (await publishPageData(organiser, eventId))?.next.people ?? []
  expect(people.length).toBeGreaterThan(0)
  expect((await overviewOf()).version?.since).toEqual({
    people: people.length,
    changes: people.reduce((sum, { changes }) => sum + changes.length, 0),
  })
})

it("who keeps the doors reads whom to expect where, and no alarms about the plan", async () => {
  const { eventId, opening } = session
  const door = await makeUser("door", "DOOR", { eventId })
  const found = await overviewOf(door)
  expect(found).toMatchObject({ findings: [], waived: 0, version: { since: null } })
  expect(found.doors).toMatchObject([{ meetingId: opening, title: "第一次全体会议" }])
  expect((await overviewOf()).doors).toEqual([])
  expect(await findingsOfPages(door, eventId, ["schedule"])).toBeNull()
  const access = await eventFor(door, eventId)
  expect(access && (await eventCounts(door, access.event, NOW))).toEqual({})
})
