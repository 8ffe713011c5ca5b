// @module-tag long
import { expect, test } from "vitest"
import { smallFleet } from "@/lib/cli/demo/parts/cars"
import { deleteMeeting } from "@/lib/core/meetings/store/remove"
import { saveBusInput, saveRunsInput } from "@/lib/logistics/buses/schema/inputs"
import { removeRuns, saveBus, saveRuns } from "@/lib/logistics/buses/store/buses"
import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { publishPageData } from "@/lib/workflows/publishing/queries/page-data"
import { checkVersion } from "@/lib/workflows/publishing/store/check"
import { publishVersion } from "@/lib/workflows/publishing/store/publish"
import { previewInput } from "@/lib/workflows/review/schema"
import { previewReview } from "@/lib/workflows/review/store/preview"
import { publishDraft } from "@/lib/workflows/review/store/submit"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { lateDesk, later, saidBy } from "@/tests/store/workflows/late-change/desk"
import { accepted, published } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { tellEverybody } from "@/tests/support/untold"

freshDatabase({ forEachTest: true })
const now = later(1)
const OUT = "1月13日 周三 07:50 1号车，云溪宾馆 → 人民会堂"

/** A bus that takes people to the opening, and not back. */
async function withBus({ eventId, organiser, opening }, details: object) {
  const fields = { eventId, name: "1号车", stop: "云溪宾馆", seats: 4 }
  accepted(await saveBus(organiser, saveBusInput.parse({ ...fields, ...details }), now))
  const bus = () => db().bus.findFirstOrThrow({ where: { eventId } })
  const busIds = [(await bus()).id]
  const run = async (before: number) => {
    const input = saveRunsInput.parse({ eventId, meetingIds: [opening], busIds, before, minutes: 15 })
    accepted(await saveRuns(organiser, input, now))
  }
  await run(40)
  return {
    run,
    stop: async () => accepted(await removeRuns(organiser, { eventId, meetingId: opening, busIds }, now)),
    async change(changed: object) {
      const { id: busId, revision } = await bus()
      accepted(await saveBus(organiser, saveBusInput.parse({ ...fields, ...changed, busId, revision }), now))
    },
    /** What the event's organiser has to tell this person by telephone. */
    async toRing(name: string): Promise<string[]> {
      const lines = (await untoldFor(organiser, later(10), eventId)).matters.flatMap(({ open }) => open)
      return lines.filter((line) => line.name === name).flatMap(({ words }) => words.lines.map(({ text }) => text))
    },
  }
}
const HIRED = { driverName: "吴一凡", driverPhone: "139 0000 1111" }

test("a hired driver hears of a trip once the event is published, and then of each difference", async () => {
  const session = await smallSession()
  const { run, stop, change, toRing } = await withBus(session, HIRED)
  expect(await db().person.count({ where: { name: "吴一凡" } })).toBe(0)
  await published(session)
  expect(await toRing("吴一凡")).toEqual([`出车任务：${OUT}（县人大二次会议）`])
  await tellEverybody(now)
  await run(50)
  expect(await toRing("吴一凡")).toEqual([expect.stringMatching(/^任务有变：1月13日 周三 07:40/)])
  await run(40)
  expect(await toRing("吴一凡")).toEqual([])
  await change({ driverName: "许文彬" })
  expect(await toRing("吴一凡")).toEqual([expect.stringContaining(`任务取消：${OUT}`)])
  expect(await toRing("许文彬")).toEqual([expect.stringContaining(`出车任务：${OUT}`)])
  await stop()
  expect(await toRing("许文彬")).toEqual([])
  expect(await db().person.findMany({ where: { name: "吴一凡" } })).toMatchObject([{ phone: "13900001111" }])
})

test("a hired driver is counted before publication, and does not void the preview that counts them", async () => {
  const session = await smallSession()
  const { organiser, eventId } = session
  await withBus(session, HIRED)
  const { draftRevision } = await db().event.update({
    where: { id: eventId },
    data: { settings: { secondCheck: false } },
  })
  const choices = previewInput.parse({ eventId })
  const { shown, messages } = accepted(await previewReview(organiser, choices, now, "zh-CN"))
  const input = { eventId, draftRevision, number: 1, answerBy: null, review: { ...choices, shown } }
  const { toTell } = await publishPageData(organiser, eventId)
  expect.soft([messages.people, toTell]).toEqual([6, 6])
  accepted(await publishDraft(organiser, input, now))
})

test("a driver hears when the meeting's move is published, when it is deleted, and when that is undone", async () => {
  const late = await lateDesk()
  const { eventId, organiser, opening } = late.session
  const { toRing } = await withBus(late.session, HIRED)
  await tellEverybody(now)
  const moved = late.asked({ what: "time", meetingId: opening, day: "2027-01-13", from: "09:00" })
  expect(saidBy((await late.desk(moved)).lines, "buses.runs").join()).not.toContain("司机")
  const { versionId } = accepted(await late.confirm(moved))
  expect(await toRing("吴一凡")).toEqual([])
  accepted(await checkVersion(late.session.checker, versionId, later(5)))
  accepted(await publishVersion(organiser, versionId, later(5)))
  expect(await toRing("吴一凡")).toEqual([expect.stringMatching(/^任务有变：1月13日 周三 08:20/)])
  await tellEverybody(later(6))
  accepted(await editPlan(deleteMeeting)(organiser, { eventId, meetingId: opening, confirmed: true }, later(7)))
  expect(await toRing("吴一凡")).toEqual([expect.stringMatching(/^任务取消：1月13日 周三 08:20/)])
  await tellEverybody(later(8))
  const { id } = await db().step.findFirstOrThrow({ where: { eventId }, orderBy: { id: "desc" } })
  accepted(await editPlan(undoOrRedo)(organiser, { eventId, stepId: String(id), redo: false, anyway: false }, later(9)))
  expect(await toRing("吴一凡")).toEqual([expect.stringMatching(/^出车任务：1月13日 周三 08:20/)])
})

test("the fleet's own driver gets a mail, and is not entered a second time", async () => {
  const { session } = await lateDesk()
  await smallFleet("2027-01-01", session.organiser.id, session.checker.id)
  const vehicle = await db().vehicle.findFirstOrThrow({ where: { driverId: { not: null } }, include: { driver: true } })
  await db().person.update({ where: { id: vehicle.driver.personId }, data: { email: "driver@example.org" } })
  const persons = await db().person.count()
  await withBus(session, { vehicleId: vehicle.id, seats: 2 })
  const where = { payload: { path: ["to"], equals: "driver@example.org" } }
  expect(await db().outboxMessage.findMany({ where })).toMatchObject([
    { payload: { subject: expect.stringContaining("班车任务"), text: expect.stringContaining("07:50") } },
  ])
  expect(await db().person.count()).toBe(persons)
})
