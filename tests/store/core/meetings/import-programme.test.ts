import { beforeAll, expect, test } from "vitest"
import { FILE_COUNTS } from "@/lib/core/imports/rules/by-hand"
import { previewSchedule } from "@/lib/core/meetings/queries/import"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { importSchedule } from "@/lib/core/meetings/store/import"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { entryWords } from "@/lib/session/itineraries/queries/calendar-words"
import { exportedPlan } from "@/lib/session/itineraries/queries/export"
import { exportText } from "@/lib/session/itineraries/templates/exports"
import { calendar, entry } from "@/tests/support/calendar"
import { freshDatabase } from "@/tests/support/database"
import { seenSchedule, takeSchedule } from "@/tests/support/imports/schedule"
import { deputy, event, ledger, minutesAt, organiser, room } from "./stage"

freshDatabase()
let eventId: string
let actor: UserActor
let roomId: string
let roomName: string
let who: { id: string; name: string }

beforeAll(async () => {
  ;({ eventId, actor } = await event())
  roomId = await room()
  roomName = (await db().room.findUniqueOrThrow({ where: { id: roomId } })).name
  who = await deputy(eventId)
})

type Lines = { title?: string; room?: string; day?: string; more?: string[] }
const file = (...entries: string[][]) => ({ name: "周.ics", bytes: calendar(...entries.flat()) })
const meeting = (uid: string, { title = "例会", room = roomName, day = "20270112T090000", more = [] }: Lines = {}) =>
  entry(
    `UID:${uid}`,
    `SUMMARY:${title}`,
    `DTSTART;TZID=Asia/Shanghai:${day}`,
    "DURATION:PT1H",
    `LOCATION:${room}`,
    ...more,
  )

const preview = (of, answers = {}) => seenSchedule(actor, eventId, of, answers)
const take = (of, answers = {}) => takeSchedule(actor, eventId, of, answers)
const titles = async () => (await meetingPlansOf(eventId)).map(({ title }) => title)

test("a calendar comes in with its rooms and people, and again without doubling; changes are updates", async () => {
  const people = [`ATTENDEE;CN=${who.name}:mailto:a@x`, "ATTENDEE;CN=外来的人:mailto:b@x"]
  const first = file(meeting("a", { more: people }), meeting("b", { day: "20270113T090000" }))
  const seen = await preview(first)
  expect(seen.rows.map(({ status }) => status)).toEqual(["create", "create"])
  expect(seen.rows[0]?.problems).toMatchObject([{ code: "people_as_words", data: { words: { list: ["外来的人"] } } }])
  expect(await titles()).toEqual([])
  expect(await take(first)).toMatchObject({ ok: true, value: { create: 2, update: 0, unchanged: 0 } })
  expect(await ledger(roomId)).toEqual(["例会 540-600", "例会 1980-2040"])
  const [one] = await meetingPlansOf(eventId)
  expect(one).toMatchObject({
    externalId: "a",
    from: minutesAt("09:00"),
    to: minutesAt("10:00"),
    roomId,
    scopeText: `${who.name}、外来的人`,
    scopes: [
      { role: "ATTEND", kind: "PERSON", participationId: who.id },
      { role: "ATTEND", kind: "TEXT", ref: "外来的人" },
    ],
  })
  const before = await meetingPlansOf(eventId)
  expect((await preview(first)).counts).toMatchObject({ create: 0, update: 0, unchanged: 2 })
  expect(await meetingPlansOf(eventId)).toEqual(before)
  const later = file(
    meeting("a", { day: "20270112T140000", more: [...people, "SEQUENCE:1"] }),
    meeting("b", { day: "20270113T090000", more: ["STATUS:CANCELLED"] }),
  )
  expect((await preview(later)).rows.map(({ changes }) => changes.map(({ label }) => label.word))).toEqual([
    ["schedule.importing.fields.time"],
    ["schedule.importing.fields.state"],
  ])
  expect(await take(later)).toMatchObject({ ok: true, value: { create: 0, update: 2 } })
  expect(await ledger(roomId)).toEqual(["例会 840-900"])
  expect((await db().auditEntry.findMany({ where: { action: "meetings.import" } })).length).toBe(2)
})

test("an unknown room is decided about: none, another, a new one – and refused as long as it is not", async () => {
  const of = file(
    meeting("c", { room: "地下室", day: "20270114T090000" }),
    meeting("d", { room: "地下室", day: "20270114T110000" }),
  )
  const seen = await preview(of)
  expect(seen.rows.map(({ status }) => status)).toEqual(["waiting", "waiting"])
  expect(seen.questions).toMatchObject([{ key: "room:地下室", count: 2, answer: null }])
  const made = { "room:地下室": "newRoom", "room_seats:地下室": "=30" }
  for (const answers of [{}, { "room:地下室": "elsewhere" }, { ...made, "room_seats:地下室": "=0" }])
    expect(await take(of, answers)).toMatchObject({ refusal: { code: "import_questions_open", count: 1 } })
  expect(await take(of, made)).toMatchObject({ ok: true, value: { create: 2, update: 0, unchanged: 0 } })
  const basement = await db().room.findFirstOrThrow({ where: { name: "地下室" } })
  expect(basement.layouts).toEqual([{ layout: "课桌式", capacity: 30 }])
  expect(await ledger(basement.id)).toHaveLength(2)
  expect((await preview(of)).counts).toMatchObject({ create: 0, update: 0, unchanged: 2 })
  const attic = file(meeting("e", { room: "阁楼", day: "20270114T150000" }))
  expect(await take(attic, { "room:阁楼": "noRoom" })).toMatchObject({ value: { create: 1 } })
  // A meeting that is known keeps what was decided; asking again is for new ones.
  expect((await preview(attic)).questions).toMatchObject([{ answer: "sameRoom", by: "assumption" }])
  expect((await preview(attic)).counts).toMatchObject({ create: 0, update: 0, unchanged: 1 })
  expect(await take(attic, { "room:阁楼": roomId })).toMatchObject({ value: { update: 1 } })
})

test("a recurring meeting comes in as its occurrences in the session, the moved one moved", async () => {
  const of = file(
    meeting("weekly", { title: "晨会", day: "20261201T073000", more: ["RRULE:FREQ=DAILY"] }),
    entry(
      "UID:weekly",
      "SUMMARY:晨会",
      "RECURRENCE-ID;TZID=Asia/Shanghai:20270113T073000",
      "DTSTART;TZID=Asia/Shanghai:20270113T074500",
      "DURATION:PT30M",
      `LOCATION:${roomName}`,
    ),
  )
  const seen = await preview(of)
  expect(seen.notes).toMatchObject([{ code: "exchange.notes.series_endless", data: { count: 3 } }])
  expect(await take(of)).toMatchObject({ value: { create: 4 } })
  expect((await preview(of)).counts).toMatchObject({ create: 0, update: 0, unchanged: 4 })
  expect((await meetingPlansOf(eventId)).filter(({ title }) => title === "晨会")).toHaveLength(4)
})

test("a file with a fault, or one that changed since its preview, leaves nothing behind", async () => {
  const before = await meetingPlansOf(eventId)
  const faulty = file(entry("UID:y", "DTSTART:20270112T010000Z", "DURATION:PT40H"))
  const seen = await preview(faulty)
  expect(seen.rows).toMatchObject([{ status: "error", problems: [{ code: "exchange.faults.too_long" }] }])
  expect(await take(faulty)).toMatchObject({ refusal: { code: "nothing_to_import" } })
  const good = await preview(file(meeting("x")))
  const changed = file(meeting("x", { title: "别的" }))
  expect(await importSchedule(actor, { eventId, file: changed, answers: {}, digest: good.digest })).toMatchObject({
    refusal: { code: "import_changed_meanwhile" },
  })
  expect(await meetingPlansOf(eventId)).toEqual(before)
})

test("an entry that cannot be read is named, and the others come in", async () => {
  const odd = file(entry("UID:odd", "DTSTART:20270112T010000Z", "DURATION:PT40H"), meeting("even", { title: "照常" }))
  expect((await preview(odd)).counts).toMatchObject({ create: 1, error: 1 })
  expect(await take(odd)).toMatchObject({ value: { create: 1 } })
})

test("what goes out of the draft comes back unchanged; another event's people see none of it", async () => {
  const plan = await exportedPlan(actor, eventId, "draft", new Date(0))
  if (!plan) throw new Error("no plan")
  expect(await exportedPlan(actor, eventId, "published", new Date(0))).toBeNull()
  const held = (await meetingPlansOf(eventId)).filter(({ cancelled }) => !cancelled).length
  for (const format of ["xml", "json", "ics"] as const) {
    const text = exportText(plan.snapshot, format, { title: "x", version: "草稿", ...entryWords("zh-CN") }, plan.stamp)
    const of = { name: `plan.${format}`, bytes: new TextEncoder().encode(text) }
    const seen = await preview(of)
    expect([format, seen.counts.error, seen.counts.create, seen.counts.update]).toEqual([format, 0, 0, 0])
    expect(seen.counts.unchanged).toBe(format === "ics" ? held + 1 : held)
  }
  const other = await event()
  expect(await exportedPlan(other.actor, eventId, "draft", new Date(0))).toBeNull()
  expect(await previewSchedule(other.actor, { eventId, file: file(meeting("z")), answers: {} })).toMatchObject({
    refusal: { code: "no_such_event" },
  })
  const clerk = { ...(await organiser(eventId)), role: "CLERK" as const }
  await db().user.update({ where: { id: clerk.id }, data: { role: "CLERK" } })
  expect(await previewSchedule(clerk, { eventId, file: file(meeting("z")), answers: {} })).toMatchObject({
    refusal: { code: "not_allowed" },
  })
})

test("a meeting moved by hand since the last file stays, until the file is chosen", async () => {
  const of = file(meeting("by-hand", { title: "碰头会", day: "20270115T090000" }))
  expect(await take(of)).toMatchObject({ value: { create: 1 } })
  const [found] = (await meetingPlansOf(eventId)).filter(({ title }) => title === "碰头会")
  const moved = new Date("2027-01-15T06:00:00Z")
  const endsAt = new Date("2027-01-15T07:00:00Z")
  await db().meeting.update({ where: { id: found?.id ?? "" }, data: { startsAt: moved, endsAt } })
  const startsAt = async () => (await db().meeting.findUniqueOrThrow({ where: { id: found?.id ?? "" } })).startsAt
  expect((await preview(of)).rows).toMatchObject([
    { status: "unchanged", problems: [{ field: "time", code: "by_hand_stays" }] },
  ])
  const renamed = file(meeting("by-hand", { title: "碰头会（扩大）", day: "20270115T090000" }))
  expect(await take(renamed)).toMatchObject({ value: { update: 1 } })
  expect(await startsAt()).toEqual(moved)
  expect(await take(renamed, FILE_COUNTS)).toMatchObject({ value: { update: 1 } })
  expect(await startsAt()).toEqual(new Date("2027-01-15T01:00:00Z"))
})

test("a time without a zone that occurs twice is asked about", async () => {
  const own = await event()
  await db().event.update({
    where: { id: own.eventId },
    data: { zone: "Europe/London", startsOn: "2027-10-31", endsOn: "2027-10-31" },
  })
  const night = file(entry("DTSTART:20271031T013000", "DTEND:20271031T030000"))
  const { questions, rows } = await seenSchedule(own.actor, own.eventId, night, {})
  expect(questions).toMatchObject([{ code: "time_repeated" }])
  expect(rows).toMatchObject([{ status: "waiting" }])
  await takeSchedule(own.actor, own.eventId, night, { [questions[0]?.key ?? ""]: "afterClockChange" })
  const from = Date.parse("2027-10-31T01:30Z") / 60_000
  expect(await meetingPlansOf(own.eventId)).toMatchObject([{ from, to: from + 90 }])
})
