import { expect, test } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { fromMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { findingsFor } from "@/lib/schedule/conflicts/queries/findings"
import { waiversInForce } from "@/lib/schedule/conflicts/queries/waivers"
import { waiveInput } from "@/lib/schedule/conflicts/schema/waiver"
import { readinessOf } from "@/lib/workflows/publishing/rules/readiness"
import { findingsOfPages } from "@/lib/workflows/readiness/queries/page-findings"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { unwaiveFinding, waiveFinding } from "@/lib/workflows/readiness/store/waive"
import { ask, deputy, event, minutesAt, room } from "@/tests/store/core/meetings/stage"
import { freshDatabase } from "@/tests/support/database"
import { moveMeeting } from "@/tests/support/move-meeting"

freshDatabase()

/** Noon of 1 January 2027 in the event's zone. */
const NOW = new Date("2027-01-01T04:00:00Z")

async function clash() {
  const { eventId, actor } = await event()
  const one = await room()
  const other = await room()
  await deputy(eventId)
  const all = { scopeText: "全体代表" }
  expect((await createMeeting(actor, ask(eventId, "一", "09:00-10:00", one, all))).ok).toBe(true)
  const second = await createMeeting(actor, ask(eventId, "二", "09:30-10:30", other, all))
  if (!second.ok) throw new Error(second.refusal.code)
  const found = async () => (await findingsFor(actor, eventId))?.findings ?? []
  const key = (await found())[0]?.finding.key ?? ""
  const waive = (until: string) =>
    waiveFinding(actor, waiveInput.parse({ eventId, findingKey: key, reason: "已商定", until }), NOW)
  return { eventId, actor, key, other, meetingId: second.value.id, waive, found }
}

test.each([
  ["", null],
  ["2027-01-02", "2027-01-02T16:00:00Z"],
  // Today still holds, to its last minute.
  ["2027-01-01", "2027-01-01T16:00:00Z"],
  // The event's last day is 15 January.
  ["event", "2027-01-15T16:00:00Z"],
])("a decision until %j holds until %s", async (until, instant) => {
  const { eventId, actor, key, waive, found } = await clash()
  expect((await waive(until)).ok).toBe(true)
  const end = instant === null ? null : new Date(instant)
  expect((await found())[0]?.waived).toMatchObject({ reason: "已商定", userName: actor.name, until: end })
  const holds = async (at: Date) => (await waiversInForce(eventId, db(), at)).has(key)
  expect(await holds(new Date((end ?? NOW).getTime() - 1))).toBe(true)
  expect(await holds(end ?? new Date("2099-01-01T00:00:00Z"))).toBe(end === null)
})

test("an end that has passed is refused, and leaves what was decided before", async () => {
  const { waive, found } = await clash()
  expect(await waive("2026-12-31")).toEqual({ ok: false, refusal: { code: "waiver_end_passed" } })
  expect((await found())[0]?.waived).toBeNull()
  expect(waiveInput.safeParse({ eventId: "e", findingKey: "k", reason: "因为", until: "2027-02-30" }).success).toBe(
    false,
  )
})

test("past its end the finding is open again for everybody who asks: the schedule and what stands in the way of publishing", async () => {
  const { eventId, actor, key, waive, found } = await clash()
  expect((await waive("event")).ok).toBe(true)
  const blocking = async () => {
    const access = await eventFor(actor, eventId)
    if (!access) throw new Error("no event")
    const readiness = readinessOf((await findingStream(access.event)).findings)
    return readiness.blockers.some((item) => item.key === key)
  }
  expect([(await findingsFor(actor, eventId))?.open, await blocking()]).toEqual([0, false])
  await db().waiver.updateMany({ where: { eventId }, data: { until: new Date("2020-01-01T00:00:00Z") } })
  expect([(await found())[0]?.waived, await blocking()]).toEqual([null, true])
  // Decided anew it holds again; taken back it is gone.
  expect((await waive("")).ok).toBe(true)
  expect(await blocking()).toBe(false)
  expect((await unwaiveFinding(actor, { eventId, findingKey: key })).ok).toBe(true)
  expect(await blocking()).toBe(true)
})

test("it dies with the first change of what it covers, whatever its end", async () => {
  const { eventId, actor, other, meetingId, waive, found } = await clash()
  expect((await waive("event")).ok).toBe(true)
  const at = { from: minutesAt("09:40"), to: minutesAt("10:30"), roomId: other }
  expect((await moveMeeting(actor, { eventId, meetingId, revision: 0, family: false, ...at })).ok).toBe(true)
  expect((await found()).map((one) => one.waived)).toEqual([null])
  expect(fromMinutes(at.from).toISOString()).toBe("2027-01-12T01:40:00.000Z")
})

test("only those who run the event waive, and only what is found; each is recorded", async () => {
  const { eventId, actor, key, found } = await clash()
  const revision = async () => (await db().event.findUniqueOrThrow({ where: { id: eventId } })).draftRevision
  const before = await revision()
  const waive = (until: string, by = actor, of = key) =>
    waiveFinding(by, waiveInput.parse({ eventId, findingKey: of, reason: "已商定", until }), NOW)
  expect(await waive("", actor, "something else")).toEqual({ ok: false, refusal: { code: "no_such_finding" } })
  expect(await waive("", { ...actor, role: "CLERK" })).toEqual({ ok: false, refusal: { code: "not_allowed" } })
  expect((await found())[0]?.waived).toBeNull()
  expect((await waive("2027-01-02")).ok).toBe(true)
  expect((await found())[0]?.waived).toMatchObject({ until: new Date("2027-01-02T16:00:00Z"), userName: actor.name })
  expect((await waive("event")).ok).toBe(true)
  expect((await found())[0]?.waived).toMatchObject({ until: new Date("2027-01-15T16:00:00Z") })
  const audit = await db().auditEntry.findMany({ where: { eventId, action: "finding.waive" }, orderBy: { at: "asc" } })
  expect(audit.map((one) => one.after)).toEqual([
    { reason: "已商定", until: "2027-01-02" },
    { reason: "已商定", until: "event" },
  ])
  // The plan is the same.
  expect(await revision()).toBe(before)
})

test("findings of every noun can be waived: a key task without an owner", async () => {
  const { eventId, actor } = await event()
  const plenary = { scopeText: "全体代表", kind: "PLENARY" }
  const made = await createMeeting(actor, ask(eventId, "大会", "09:00-10:00", await room(), plenary))
  if (!made.ok) throw new Error(made.refusal.code)
  const tasks = async () => (await findingsOfPages(actor, eventId, ["tasks"]))?.findings ?? []
  const [first] = await tasks()
  expect(first).toMatchObject({ code: "task_without_owner", waived: null })
  const findingKey = first?.key ?? ""
  const waived = await waiveFinding(actor, waiveInput.parse({ eventId, findingKey, reason: "由宾馆负责" }), NOW)
  expect(waived.ok).toBe(true)
  expect((await tasks()).find(({ key }) => key === findingKey)?.waived).toMatchObject({ reason: "由宾馆负责" })
  expect((await unwaiveFinding(actor, { eventId, findingKey })).ok).toBe(true)
  expect((await tasks()).every((one) => one.waived === null)).toBe(true)
})

test("one press waives the conflict of a slot for all its groups, and one revokes it", async () => {
  const { eventId, actor } = await event()
  for (const _ of [1, 2]) await deputy(eventId)
  for (const [at, { id }] of (await db().participation.findMany({ where: { eventId } })).entries()) {
    const people = [{ role: "ATTEND", participationId: id }]
    await createMeeting(
      actor,
      ask(eventId, `第${at + 1}组讨论`, "09:00-10:00", await room(), { people, kind: "DELEGATION" }),
    )
  }
  await createMeeting(actor, ask(eventId, "碰头会", "09:30-10:30", await room(), { scopeText: "全体代表" }))
  const { event: head } = await eventFor(actor, eventId)
  const shown = async () => (await findingStream(head, db())).findings.filter(({ code }) => code === "person_twice")
  expect(await shown()).toMatchObject([{ waived: null }])
  const [{ key: findingKey }] = await shown()
  await waiveFinding(actor, { eventId, findingKey, reason: "已商定", until: "" }, NOW)
  expect(await shown()).toMatchObject([{ waived: { reason: "已商定" } }])
  expect(await db().waiver.count({ where: { eventId } })).toBe(2)
  await unwaiveFinding(actor, { eventId, findingKey })
  expect(await db().waiver.count({ where: { eventId } })).toBe(0)
})
