// @module-tag long
import { beforeAll, expect, test } from "vitest"
import { OPERATOR } from "@/lib/cli/account"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { writeZip } from "@/lib/platform/xlsx/zip-write"
import { waiveInput } from "@/lib/schedule/conflicts/schema/waiver"
import { applyTemplate } from "@/lib/session/tasks/store/templates"
import { parseEventFile } from "@/lib/workflows/event-file/rules/read"
import { type EventFile, nextTime, PACKED_NAME } from "@/lib/workflows/event-file/schema/file"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { uploadEvent } from "@/lib/workflows/event-file/store/import"
import { readinessIn } from "@/lib/workflows/readiness/queries/readiness"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { closeGate } from "@/lib/workflows/readiness/store/gates"
import { unwaiveFinding, waiveFinding } from "@/lib/workflows/readiness/store/waive"
import { freshDatabase } from "@/tests/support/database"
import { filesAgree } from "@/tests/support/file-agrees"
import { sampleAboutToBePublished } from "@/tests/support/sample-event"
import { makeUser } from "@/tests/support/users"
import { accepted, codeOf } from "../publishing/flow"

freshDatabase()
filesAgree()
const NOW = new Date("2027-01-04T01:00:00Z")
let organiser: UserActor
let eventId: string
let text: string

const exported = async (personalData: boolean, packed = false) =>
  Buffer.from((await exportEvent(organiser, eventId, { personalData, packed }, NOW))?.bytes ?? [])
const upload = (file: string | Buffer, next = {}, actor = organiser) =>
  uploadEvent(actor, Buffer.from(file), nextTime.parse(next), NOW)
function edited(edit: (file: EventFile) => unknown): string {
  const file = JSON.parse(text) as EventFile
  edit(file)
  return JSON.stringify(file)
}
const setFirst = (table: keyof EventFile["tables"], fields: object) => () =>
  edited(({ tables }) => Object.assign(tables[table][0] ?? {}, fields))

const zipped = (json: string) => Buffer.from(writeZip([{ name: PACKED_NAME, text: Buffer.from(json) }]))

beforeAll(async () => {
  const sample = await sampleAboutToBePublished()
  organiser = sample.organiser
  eventId = sample.eventId
  accepted(await applyTemplate(organiser, { eventId, name: "人民代表大会会议", meetingId: null, all: true }))
  text = String(await exported(true))
})

test.each([
  ["of a later version", () => edited((file) => Object.assign(file, { version: 3 })), "event_file_newer"],
  ["cut off", () => text.slice(0, -100), "event_file_broken"],
  ["of 200 MB", () => Buffer.alloc(200 * 2 ** 20), "event_file_too_big"],
  ["that is small and unpacks to 21 MB", () => zipped(text.padEnd(21 * 2 ** 20)), "event_file_needs_command"],
  ["with a misspelt field", setFirst("Meeting", { titel: "会议" }), "event_file_wrong"],
  ["with words for a time", setFirst("Meeting", { startsAt: "明天" }), "event_file_wrong"],
  ["with an unknown zone", setFirst("Event", { zone: "Mars" }), "event_file_wrong"],
  [
    "with a sign that the database refuses, late in the file",
    setFirst("Task", { title: "a\u0000b" }),
    "event_file_wrong",
  ],
  ["with an id that is not its own", setFirst("Task", { ownerId: "somebody-else" }), "event_file_stray_id"],
])("a file %s is refused, and nothing of it stays", async (_, make, code) => {
  const counts = () => Promise.all([db().event.count(), db().person.count(), db().meeting.count()])
  const before = await counts()
  expect(codeOf(await upload(make()))).toBe(code)
  expect(await counts()).toEqual(before)
})

test.each([
  ["a character that no text can hold", setFirst("Task", { title: "a\u0000b" }), "Task.0.title"],
  ["half a character", setFirst("Person", { name: "王\ud840" }), "Person.0.name"],
  [
    "the same seat twice",
    () =>
      edited(({ tables }) => tables.SeatAssignment.splice(1, 0, { ...tables.SeatAssignment[0], id: "twice" } as never)),
    "SeatAssignment.1.participationId",
  ],
])("what the database would refuse is found without one, with its place: %s", (_, make, at) => {
  expect(parseEventFile(make())).toEqual({ ok: false, refusal: { code: "event_file_wrong", at: `tables.${at}` } })
})

test("next year's event keeps weekdays, people and tasks, and nothing that has happened", async () => {
  const next = accepted(await upload(await exported(true, true), { startsOn: "2028-01-12", title: "第三次会议" }))
  const starts = async (id: string) =>
    (
      await db().meeting.findMany({ where: { eventId: id, startsAt: { not: null } }, orderBy: { startsAt: "asc" } })
    ).map(({ startsAt }) => Number(startsAt))
  expect(await starts(next.eventId)).toEqual((await starts(eventId)).map((at) => at + 364 * 86_400_000))
  expect(
    await db().task.count({ where: { eventId: next.eventId, status: "OPEN", dueAt: { gt: new Date("2027-09-01") } } }),
  ).toBe(await db().task.count({ where: { eventId } }))
  expect(
    await db().participation.count({
      where: { eventId: next.eventId, person: { participations: { some: { eventId } } } },
    }),
  ).toBe(next.people)
})

test("without personal data a file holds no name and no number, and can be taken in", { tags: "ci" }, async () => {
  const blind = String(await exported(false))
  const people = await db().person.findMany({ where: { participations: { some: { eventId } } } })
  expect(
    people.flatMap(({ name, phone, email }) => [name, phone, email]).filter((word) => word && blind.includes(word)),
  ).toEqual([])
  expect(accepted(await upload(blind, { startsOn: "2029-01-12" })).people).toBe(people.length)
})

test("a file cannot make itself the office's own container", { tags: "ci" }, async () => {
  const { eventId: id } = accepted(await upload(setFirst("Event", { kind: "office" })(), { startsOn: "2031-01-12" }))
  expect(await db().event.findUnique({ where: { id } })).toMatchObject({ kind: "event" })
})

test("a stranger gets no file, and ids in a file give them nobody's data", { tags: "ci" }, async () => {
  const stranger = await makeUser("stranger", "ORGANISER")
  expect(await exportEvent(stranger, eventId, { personalData: true, packed: false }, NOW)).toBeNull()
  const made = accepted(await upload(text, {}, stranger))
  expect(
    await db().participation.count({
      where: { eventId: made.eventId, person: { participations: { some: { eventId } } } },
    }),
  ).toBe(0)
})

test("a waiver holds for the same finding in the copy", async () => {
  const findingIn = async (id: string) =>
    (await findingStream(((await eventFor(organiser, id)) as EventAccess).event)).findings.find(
      ({ code }) => code === "without_chair",
    )
  const findingKey = (await findingIn(eventId))?.key
  accepted(await waiveFinding(organiser, waiveInput.parse({ eventId, findingKey, reason: "会上推定主持人" }), NOW))
  const copy = await findingIn(accepted(await upload(await exported(true))).eventId)
  expect(copy?.key).not.toBe(findingKey)
  expect(copy?.waived).toMatchObject({ reason: "会上推定主持人" })
})

test("a waiver and a signature hold while their people become fewer, also in the copy, but not for a new one", async () => {
  const deputies = await db().participation.findMany({ where: { eventId, category: "DEPUTY" }, take: 4 })
  const { personId: lastId = "" } = deputies.pop() ?? {}
  for (const [at, { id, personId }] of deputies.entries()) {
    await db().person.update({ where: { id: personId }, data: { name: `张?${at}` } })
    await db().participation.update({ where: { id }, data: { groupId: null } })
  }
  const stateOf = async (id: string) => {
    const { gates, findings } = await readinessIn(((await eventFor(OPERATOR, id)) as EventAccess).event, db())
    return { gate: gates[0], loose: findings.find(({ code }) => code === "without_delegation") }
  }
  const covered = async (id: string) => {
    const { gate, loose } = await stateOf(id)
    return { closed: gate?.closed, waived: loose?.waived?.reason, count: loose?.sentence.values.count }
  }
  const removeOne = async (id: string) => {
    const where = { eventId: id, groupId: null, person: { name: { startsWith: "张?" } } }
    const { id: first } = await db().participation.findFirstOrThrow({ where })
    await db().participation.delete({ where: { id: first } })
  }
  const { gate, loose } = await stateOf(eventId)
  const reason = "会前核实"
  accepted(await waiveFinding(organiser, waiveInput.parse({ eventId, findingKey: loose?.key, reason }), NOW))
  const signing = { eventId, meetingId: gate?.row.id ?? "", gate: "eve", seen: gate?.seen ?? "", reason } as const
  accepted(await closeGate(organiser, signing, gate?.opensAt ?? NOW))
  expect(codeOf(await closeGate(organiser, signing, NOW))).toBe("gate_looks_different")
  await removeOne(eventId)
  expect(await covered(eventId)).toEqual({ closed: true, waived: reason, count: 2 })
  const file = await exported(true)
  await db().person.update({ where: { id: lastId }, data: { name: "李?" } })
  await db().participation.updateMany({ where: { eventId, personId: lastId }, data: { groupId: null } })
  expect(await covered(eventId)).toEqual({ closed: false, waived: undefined, count: 3 })

  // For somebody else and with the rooms free, so that the copy does not clash with the original.
  const heir = await makeUser("heir", "ORGANISER")
  await db().occupancy.deleteMany()
  const copyId = accepted(await upload(file, {}, heir)).eventId
  expect(await covered(copyId)).toEqual({ closed: true, waived: reason, count: 2 })
  await removeOne(copyId)
  expect(await covered(copyId)).toEqual({ closed: true, waived: reason, count: 1 })
  const findingKey = (await stateOf(copyId)).loose?.waived?.findingKey ?? ""
  accepted(await unwaiveFinding(heir, { eventId: copyId, findingKey }))
  expect((await covered(copyId)).waived).toBeUndefined()
})
