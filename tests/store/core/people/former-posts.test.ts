import { afterAll, beforeAll, expect, it } from "vitest"
import { memberRows } from "@/lib/core/directory/queries/bodies"
import { mergePersons, splitPersons } from "@/lib/core/directory/store/merge"
import { updatePerson } from "@/lib/core/directory/store/people"
import { saveUnit } from "@/lib/core/directory/store/units"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { withPastDetails } from "@/lib/core/people/queries/past-details"
import { updateParticipant } from "@/lib/core/people/store/edit"
import { personData } from "@/lib/core/people/store/person-data"
import { clock, followClock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { planToPrint } from "@/lib/session/documents/queries/plan"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { noticePageData } from "@/lib/workflows/small-meetings/queries/notice"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { freshDatabase } from "@/tests/support/database"
import { accepted, MONDAY, type SmallOffice, smallOffice } from "@/tests/support/small-office"

freshDatabase()

let office: SmallOffice
let lastDay = 10
beforeAll(async () => {
  office = await smallOffice("县人大办", [])
})
afterAll(() => followClock(Date.now()))

/** Somebody who sat in an announced meeting this morning, as 科长. */
async function afterMeeting(name: string, unit = "财政局") {
  const { admin } = office
  const day = `2027-03-${++lastDay}`
  followClock(MONDAY.getTime())
  const { id: personId } = await db().person.create({ data: { name, unit, post: "科长" } })
  const { eventId, meetingId } = await office.hold({ day, personIds: [personId] })
  accepted(await sendMeetingNotice(admin, { meetingId }, MONDAY))
  followClock(Date.parse(`${day}T15:00:00+08:00`))
  const { id } = await db().participation.findFirstOrThrow({ where: { eventId, personId } })
  const stored = () => db().person.findUniqueOrThrow({ where: { id: personId } })
  const edit = async (change: object) =>
    accepted(await updatePerson(admin, { ...personData(await stored()), personId, ...change }))
  /** The different ways in which the list and the papers name them. */
  async function shown(): Promise<string[]> {
    const people = await participantsOf(eventId)
    const printed = accepted(await planToPrint(admin, eventId, "latest", meetingId)).plan.people
    const own = [...people, ...printed].filter((person) => person.id === id)
    return [...new Set(own.map((person) => `${person.name} ${person.unit} ${person.post}`))]
  }
  return { id, personId, eventId, meetingId, stored, edit, shown }
}

it.each([
  ["赵明", { unit: "审计局", post: "局长" }, "赵明 财政局 科长"],
  ["钱立", { name: "钱力", post: "局长" }, "钱力 财政局 科长"],
  ["孙红", { post: "副科长", isCorrection: true }, "孙红 财政局 副科长"],
])("a past meeting of %s has nothing to tell after %j, and shows %s", async (name, change, expected) => {
  const { meetingId, edit, shown, stored } = await afterMeeting(name)
  await edit(change)
  expect((await stored()).post).toBe(change.post)
  expect(await shown()).toEqual([expected])
  expect((await noticePageData(office.admin, await smallMeetingFor(office.admin, meetingId))).state).toBe("sent")
})

it("corrects a former post on a past list without touching the present, and undoes that", async () => {
  const { id, eventId, edit, shown, stored } = await afterMeeting("李文")
  await edit({ post: "局长" })
  const promoted = await stored()
  accepted(await updateParticipant(office.admin, { eventId, id, patch: { post: "股长" } }))
  expect([await shown(), (await stored()).post]).toEqual([["李文 财政局 股长"], "局长"])
  const step = await db().step.findFirstOrThrow({ where: { eventId }, orderBy: { id: "desc" } })
  accepted(await undoOrRedo(office.admin, { eventId, stepId: String(step.id), redo: false }))
  expect(await stored()).toEqual(promoted)
})

it("keeps the post of a past meeting and an ended term while the event and another term go on", async () => {
  const { id, personId, eventId, meetingId, edit } = await afterMeeting("周平")
  await db().event.update({ where: { id: eventId }, data: { kind: "event" } })
  for (const [rank, archivedAt] of [MONDAY, null].entries())
    await db().body.create({
      data: { name: `委员会${rank}`, kind: "list", archivedAt, members: { create: { personId, rank: rank + 1 } } },
    })
  await edit({ post: "局长" })
  const people = await participantsOf(eventId, db(), [id])
  const past = await withPastDetails({ people }, eventId, meetingId)
  expect([past.people[0].post, people[0].post]).toEqual(["科长", "局长"])
  expect((await memberRows(db(), { personId })).map(({ post }) => post)).toEqual(["科长", "局长"])
})

it("keeps a past list through the renaming of a unit, a merge and a split", async () => {
  const { personId, shown } = await afterMeeting("吴青", "农业局")
  accepted(await saveUnit(office.admin, { before: "农业局", name: "农业农村局", shortName: "", liaisonIds: [] }))
  const kept = await db().person.create({ data: { name: "吴青", unit: "水利局", post: "局长" } })
  const merge = accepted(await mergePersons(office.admin, { keptId: kept.id, goneIds: [personId] }, clock.now()))
  expect(await shown()).toEqual(["吴青 农业局 科长"])
  accepted(await splitPersons(office.admin, merge))
  expect(await shown()).toEqual(["吴青 农业局 科长"])
  expect(await db().person.findUnique({ where: { id: kept.id } })).toEqual(kept)
})
