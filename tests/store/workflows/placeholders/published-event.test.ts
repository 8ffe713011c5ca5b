// @module-tag long
import { readFileSync } from "node:fs"
import { beforeAll, expect, it } from "vitest"
import { importRoomsFile, importRosterFile, importScheduleFile } from "@/lib/cli/demo/import-files"
import { eventFor } from "@/lib/core/events/queries/access"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { createEvent } from "@/lib/core/events/store/create"
import { updateParticipant } from "@/lib/core/people/store/edit"
import { syncInput } from "@/lib/day/attendance/schema/inputs"
import { addDevice, pairDevice } from "@/lib/day/attendance/store/devices"
import { syncDevice } from "@/lib/day/attendance/store/sync"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import { matterFor, untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf } from "@/lib/workflows/by-hand/queries/texts"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { giveName, giveNameAtDoor } from "@/lib/workflows/placeholders/store/give-name"
import { eraseByRule, erasePerson } from "@/lib/workflows/privacy/store/erase"
import { proposeVersion, publishDraft } from "@/lib/workflows/review/store/submit"
import { emptyTables, freshDatabase } from "@/tests/support/database"
import { makeChange, undoAndReview } from "@/tests/support/late-change"
import { LONDON } from "@/tests/support/office-profile"
import { textInFile } from "@/tests/support/readers/file-text"
import { actAs, get } from "@/tests/support/releases/visitor"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"
import { accepted, MONDAY, refusalOf, smallOffice } from "@/tests/support/small-office"
import { unitPlaces } from "@/tests/support/unit-table"

freshDatabase()

let admin: UserActor
let eventId: string
let meetingId: string
let harlow: string
let fenwick: string
const event = async () => (await eventFor(admin, eventId)).event
const plan = async () => (await latestPublished(db(), eventId)).snapshot
const give = async (text: string, replaces = "") =>
  accepted(await giveName(admin, { eventId, participationId: harlow, text, replaces }, MONDAY))
const PROGRAMME = `Date,Start,End,Session,Room,Attendees
2027-03-09,09:30,11:00,Opening plenary,Main Hall,Everyone
2027-03-09,19:00,22:00,Annual dinner,Garden Room,Everyone`

beforeAll(async () => {
  ;({ admin } = await smallOffice("Federation", []))
  await saveOfficeProfile(LONDON)
  const details = { title: "Assembly", shortTitle: "", startsOn: "2027-03-09", endsOn: "2027-03-09", zone: LONDON.zone }
  ;({ eventId } = accepted(await createEvent(admin, details, initialSettings())))
  accepted(await importRoomsFile(admin, readFileSync("prisma/sample/assembly/rooms.csv"), "rooms.csv"))
  accepted(await importRosterFile(admin, eventId, readFileSync("prisma/sample/assembly/people.csv"), "people.csv"))
  accepted(await importScheduleFile(admin, eventId, Buffer.from(PROGRAMME), "programme.csv"))
  accepted(await seatEverybody(admin, { eventId }))
  const { draftRevision } = await event()
  accepted(await publishDraft(admin, { eventId, draftRevision, number: 1, answerBy: null }, MONDAY))
  ;[harlow, fenwick] = (await unitPlaces(admin, eventId)).map(({ id }) => id)
  meetingId = (await plan()).meetings[0].id
  await actAs((await db().user.update({ where: { id: admin.id }, data: { mustChangePassword: false } })).loginName)
})

it.each([
  ["sign-in", "xlsx", 1],
  ["name-cards", "pdf", 2],
])("prints the unit on the %s", async (paper, format, times) => {
  const answer = await get(`/api/events/${eventId}/documents/${paper}?format=${format}&meeting=${meetingId}`)
  const text = await textInFile(Buffer.from(await answer.arrayBuffer()))
  expect(text.match(/Harlow\s*Trust/g) ?? [], text.slice(0, 300)).toHaveLength(times)
})

async function join(name: string) {
  const change = changeInput.parse({ eventId, happened: { what: "joins", name, category: "DEPUTY" } })
  return makeChange(admin, change, MONDAY)
}

it.each(["县教育局2人", "Oakfield Ltd x2"])(
  "seats and publishes both places of %s, and takes both back",
  async (name) => {
    const counts = async () => [
      await db().participation.count({ where: { eventId } }),
      (await plan()).people.length,
      ...(await plan()).seating.map(({ seats }) => seats.length),
    ]
    const before = await counts()
    const { changeId } = accepted(await join(name))
    expect(await counts()).toEqual(before.map((count) => count + 2))
    accepted(await undoAndReview(admin, { eventId, changeId }, MONDAY))
    expect(await counts()).toEqual(before)
  },
)

it("refuses a class of units in a late change", async () => {
  expect(refusalOf(await join("各乡镇各2人"))).toBe("one_unit_at_a_time")
})

it("takes a name at the door after the check-in, for a place that was expected all along", { tags: "ci" }, async () => {
  const now = new Date("2027-03-09T09:00Z")
  const { code } = accepted(
    await addDevice(admin, { eventId, name: "Tablet", door: "East", meetingIds: [meetingId] }, now),
  )
  const { token } = accepted(await pairDevice(code, "", now))
  const place = { meetingId, participationId: fenwick }
  const entries = [{ ...place, nonce: "arrival-00001", kind: "IN", way: "name", at: +now, scannedAt: +now }]
  const roll = async () =>
    accepted(await syncDevice(token, syncInput.parse({ meetingId, entries, sentAt: +now }), now)).feed.roll
  const send = async (change = {}, key = token) =>
    refusalOf(await giveNameAtDoor(key, { ...place, text: "Nina Patel", ...change }, now))
  const before = await roll()
  expect(await send({}, "unpaired")).toBe("device_unpaired")
  expect(await send({ meetingId: (await plan()).meetings[1].id })).toBe("not_allowed")
  expect(await send()).toBe("ok")
  expect(await send({ text: "Owen Price" })).toBe("place_has_name")
  const after = await roll()
  const { seat } = before.people.find(({ id }) => id === fenwick)
  expect(after.people.find(({ id }) => id === fenwick)).toMatchObject({ name: "Nina Patel", seat })
  expect(after.inOffice).toBe(before.inOffice)
  expect(await db().registerEntry.count({ where: place })).toBe(1)
})

it("publishes a name without the draft, and carries it into an open proposal", async () => {
  const before = await plan()
  const { id: personId } = await db().person.create({ data: { name: "Ruth Oakes", unit: "Harlow Trust", keptFor: "" } })
  for (const id of [harlow, fenwick])
    accepted(await updateParticipant(admin, { eventId, id, patch: { duty: "Teller" } }))
  await db().meeting.update({ where: { id: meetingId }, data: { title: "Draft title" } })
  const { versionId } = accepted(await proposeVersion(admin, eventId, "", MONDAY))
  await give("Ruth Oakes")
  const named = { name: "Ruth Oakes", personId, entryKind: undefined }
  expect(await plan()).toEqual({
    ...before,
    people: before.people.map((old) => (old.id === harlow ? { ...old, ...named } : old)),
  })
  const proposal = await db().planVersion.findUnique({ where: { id: versionId } })
  expect(proposal).toMatchObject({ status: "PROPOSED", draftRevision: (await event()).draftRevision })
  expect(planFormat.open(proposal.snapshot).people.find(({ id }) => id === harlow)).toMatchObject({
    personId,
    duty: "Teller",
  })
})

it("covers a name by the group text of a first notice that is still to be posted", async () => {
  const { matters } = await untoldFor(admin, MONDAY, eventId)
  const matter = matters.find(({ open }) => open.some(({ name }) => name === "Ruth Oakes"))
  const first = await db().notice.findFirst({ where: { eventId }, orderBy: { id: "asc" } })
  expect(matter.round).toBe((await matterFor(admin, `notice:${first.id}`, MONDAY)).round)
  expect((await groupTextOf(matter)).covers.map(({ name }) => name)).toContain("Ruth Oakes")
})

it("erases a former holder from the versions after the audit log has expired", { tags: "ci" }, async () => {
  await give("Tess Lorne", "Ruth Oakes")
  const { id } = await db().person.findFirstOrThrow({ where: { name: "Tess Lorne" } })
  await give("Ruth Oakes", "Tess Lorne")
  const isInVersions = async () => JSON.stringify(await db().planVersion.findMany()).includes("Tess Lorne")
  await emptyTables("AuditEntry")
  expect(await isInVersions()).toBe(true)
  await eraseByRule(id, [])
  expect(await isInVersions()).toBe(false)
})

it("erases a former holder without the next, and leaves every version readable", { tags: "ci" }, async () => {
  const stored = async () =>
    JSON.stringify([
      (await db().planVersion.findMany()).map(({ snapshot }) => planFormat.open(snapshot)),
      await db().auditEntry.findMany({ select: { subjectTitle: true, before: true, after: true } }),
    ])
  await give("Sam Yardley", "Ruth Oakes")
  await eraseByRule((await db().person.findFirstOrThrow({ where: { name: "Ruth Oakes" } })).id, [])
  expect((await stored()).includes("Ruth Oakes")).toBe(false)
  expect((await plan()).people.find(({ id }) => id === harlow).name).toBe("Sam Yardley")
  accepted(await erasePerson(admin, { eventId, participationId: harlow }))
  expect((await stored()).includes("Sam Yardley")).toBe(false)
})
