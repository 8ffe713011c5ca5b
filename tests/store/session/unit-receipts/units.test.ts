// @module-tag long
import { beforeEach, describe, expect, it, vi } from "vitest"
import type { EventAccess } from "@/lib/core/events/queries/access"
import { eventFor } from "@/lib/core/events/queries/access"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { receiptLines } from "@/lib/core/notices/queries/receipts"
import { mailPayload, noticeSettingsInput } from "@/lib/core/notices/schema"
import { answerNotice } from "@/lib/core/notices/store/answer"
import { changeReplyDeadline } from "@/lib/core/notices/store/change-deadline"
import { remindOpen } from "@/lib/core/notices/store/remind"
import { saveNoticeSettings } from "@/lib/core/notices/store/rounds"
import { answerFields } from "@/lib/core/presence/schema"
import type { Actor, DelegateActor } from "@/lib/kernel/actor"
import { LOCALES } from "@/lib/kernel/locale"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { callListFor } from "@/lib/session/unit-receipts/queries/calls"
import { previewReplies } from "@/lib/session/unit-receipts/queries/import"
import { unitMembersOf } from "@/lib/session/unit-receipts/queries/units"
import { memberSeen } from "@/lib/session/unit-receipts/rules/replies"
import type { UnitMember } from "@/lib/session/unit-receipts/schema"
import { callInput, noticeReplyInput, repliesInput } from "@/lib/session/unit-receipts/schema"
import { endorseLeave, setUnitAgent } from "@/lib/session/unit-receipts/store/agents"
import { recordCall } from "@/lib/session/unit-receipts/store/calls"
import { printReceipt, replyToNotice, settleReply, takeReplies } from "@/lib/session/unit-receipts/store/replies"
import { outlookFor } from "@/lib/workflows/readiness/queries/outlook"
import { snapshotOf } from "@/lib/workflows/readiness/queries/snapshot"
import { minute, notify, switchOn } from "@/tests/store/core/channels/sending"
import { accepted, codeOf, published } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { filesAgree } from "@/tests/support/file-agrees"
import { chaseTheSilent } from "@/tests/support/reminders"

freshDatabase({ forEachTest: true })
filesAgree()
let session: SmallSession
let eventId: string
const now = minute(0)
const UNIT = "城关镇代表团"
const idOf = (name: string): string => session.people[name] ?? ""
const as = (name: string): DelegateActor => ({ kind: "delegate", eventId, participationId: idOf(name), name })
const nameLiaison = (unit: string) =>
  setUnitAgent(session.organiser, { eventId, unit, role: "liaison", participationId: idOf("周海燕") }, now)
beforeEach(async () => {
  session = await smallSession()
  eventId = session.eventId
  await published(session)
  accepted(await nameLiaison(UNIT))
})

const LEAVE = { answer: "LEAVE", reason: "出差" }
const ATTEND = { answer: "ATTEND" }
const unitSays = (said: Record<string, object>, by = "周海燕") =>
  takeReplies(
    as(by),
    repliesInput.parse({
      eventId,
      lines: Object.entries(said).map(([name, line]) => ({ ...line, participationId: idOf(name) })),
    }),
    now,
  )
const copyOf = async (name: string) =>
  (await db().noticeRecipient.findFirstOrThrow({ where: { participationId: idOf(name) } })).id
const says = async (name: string, said: object, when = now) =>
  accepted(await answerNotice(as(name), await copyOf(name), 1, answerFields.parse(said), when))
const wang = async () => (await unitMembersOf(eventId, db(), [idOf("王伟")]))[0] as UnitMember
const settle = (how: "own" | "unit" | "adopt", member: UnitMember) =>
  settleReply(session.organiser, { eventId, participationId: member.id, how, seen: memberSeen(member) }, now)

describe("a unit's receipt", () => {
  it("is taken whole or not at all, only from its liaison and for its people", { tags: "ci" }, async () => {
    expect(codeOf(await unitSays({ 王伟: ATTEND }, "李龚"))).toBe("not_allowed")
    expect(codeOf(await unitSays({ 王伟: ATTEND, 张三: ATTEND }))).toBe("no_such_person")
    expect(
      codeOf(
        await unitSays({
          王伟: ATTEND,
          李龚: { answer: "SUBSTITUTE", substituteName: "刘五", substitutePost: "副镇长" },
        }),
      ),
    ).toBe("deputies_attend_in_person")
    expect(await db().presence.count()).toBe(0)
    for (const said of [ATTEND, LEAVE]) accepted(await unitSays({ 王伟: said }))
    expect(await wang()).toMatchObject({ standing: "asksLeave", disputed: false })
  })

  it.each([
    ["own", "attends"],
    ["unit", "asksLeave"],
  ] as const)("never overwrites an own answer; the office chooses: %s", async (how, standing) => {
    await Promise.all([says("王伟", ATTEND), unitSays({ 王伟: LEAVE })])
    expect(await wang()).toMatchObject({ standing: "attends", disputed: true })
    accepted(await settle(how, await wang()))
    expect(await wang()).toMatchObject({ standing, disputed: false })
  })

  it("does not overwrite an own answer that only confirmed the unit's", async () => {
    accepted(await unitSays({ 王伟: ATTEND }))
    await says("王伟", ATTEND)
    accepted(await unitSays({ 王伟: LEAVE }))
    expect(await wang()).toMatchObject({ standing: "attends", disputed: true })
  })

  it("becomes the person's data only after a look at what it says now", async () => {
    const stored = () => db().participation.findUnique({ where: { id: idOf("王伟") } })
    accepted(await unitSays({ 王伟: { ...ATTEND, companions: 2 } }))
    const seen = await wang()
    accepted(await unitSays({ 王伟: { ...ATTEND, diet: "vegetarian", companions: 1 } }))
    expect(codeOf(await settle("adopt", seen))).toBe("changed_meanwhile")
    expect(await stored()).toMatchObject({ companions: 0 })
    accepted(await settle("adopt", await wang()))
    expect(await stored()).toMatchObject({ diet: "vegetarian", companions: 1, wheelchair: true })
  })

  it.each(LOCALES)("is read back from its own spreadsheet in %s", async (locale) => {
    const said = {
      ...LEAVE,
      arrival: "12日 15:00",
      plate: "浙A12345",
      nights: 2,
      diet: "halal",
      wheelchair: true,
      drivers: 1,
    }
    accepted(await unitSays({ 王伟: said }))
    const { bytes } = accepted(await printReceipt(as("周海燕"), { eventId, unit: "", format: "xlsx" }, { now, locale }))
    expect(accepted(await previewReplies(as("周海燕"), eventId, { name: "回执.xlsx", bytes }, "zh-CN"))).toMatchObject({
      lines: [said],
      said: [expect.stringContaining("王伟")],
    })
  })
})

const approve = (presenceId: string) =>
  decidePresence(session.organiser, presenceId, { decision: "APPROVED", note: "" }, now)

describe("leave goes to the head of delegation first", () => {
  let presenceId: string
  beforeEach(async () => {
    await db().participation.updateMany({ where: { id: { in: ["李龚", "张三"].map(idOf) } }, data: { duty: "团长" } })
    accepted(await saveNoticeSettings(session.organiser, noticeSettingsInput.parse({ eventId, headsFirst: true })))
    await switchOn({ kind: "folder", url: "/export" })
    await says("王伟", LEAVE)
    presenceId = (await wang()).presenceId
    await db().outboxMessage.deleteMany()
  })
  const endorse = (name: string, note = "") =>
    endorseLeave(as(name), { eventId, presenceId, note, decision: note ? "REFUSED" : "APPROVED" }, now)

  it.each(["endorsed", "decided"])("the head is no longer asked once it is %s", async (how) => {
    const asks = () => db().outboxMessage.count({ where: { round: `leave:${presenceId}` } })
    await chaseTheSilent(now)
    expect(await asks()).toBe(1)
    accepted(
      await (how === "endorsed"
        ? endorse("李龚")
        : decidePresence(session.organiser, presenceId, { decision: "REFUSED", note: "不准" }, now)),
    )
    expect(await asks()).toBe(0)
  })

  it("who is told once, and may hand it on, though nobody agrees to their own", { tags: "ci" }, async () => {
    for (const later of [1, 2]) await chaseTheSilent(minute(later))
    expect(await db().outboxMessage.findMany()).toMatchObject([{ payload: { name: "李龚" } }])
    expect(codeOf(await approve(presenceId))).toBe("leave_needs_head")
    const handTo = (by: Actor, name: string) =>
      setUnitAgent(by, { eventId, unit: UNIT, role: "approver", participationId: idOf(name) }, now)
    expect(codeOf(await handTo(as("张三"), "赵四"))).toBe("not_allowed")
    accepted(await handTo(as("李龚"), "王伟"))
    for (const name of ["张三", "王伟", "周海燕"]) expect(codeOf(await endorse(name))).toBe("no_such_leave")
    accepted(await handTo(session.organiser, "周海燕"))
    accepted(await endorse("周海燕"))
    accepted(await approve(presenceId))
  })

  it("whose refusal is told at once", async () => {
    accepted(await endorse("李龚", "当天选举"))
    expect(await db().outboxMessage.findMany()).toMatchObject([
      { payload: { name: "王伟", short: expect.stringContaining("当天选举") } },
    ])
  })
})

it("forecasts the quorum, and shows the seats and beds that leave sets free", async () => {
  await says("李龚", ATTEND)
  accepted(await unitSays({ 王伟: { ...ATTEND, nights: 2 } }))
  await says("张三", LEAVE)
  await says("王伟", LEAVE)
  accepted(await approve((await wang()).presenceId))
  const outlook = await outlookFor(session.organiser, eventId, now)
  expect(outlook?.changes.flatMap(({ ordered }) => ordered?.nights ?? [])).toEqual([2])
  expect(outlook?.forecasts[0]).toMatchObject({ due: 4, needed: 3, least: 1, most: 3 })
  expect(outlook?.changes.map(({ name, seatsHeld }) => name + seatsHeld).sort()).toEqual(["张三0", "王伟1"])
  expect((await outlookFor(session.organiser, eventId, minute(2 * 1440)))?.changes).toEqual([])
})

it("climbs the ladder once on two servers, and stops at an answer", async () => {
  await switchOn({ kind: "feishu", account: "a", secret: "s" }, { kind: "folder", url: "/export" })
  await notify(session, ["王伟", "李龚", "赵四"].map(idOf), now, {
    wantsAnswer: true,
    asksAbout: "EVENT",
    answerBy: minute(48 * 60).toISOString(),
  })
  const toldAt = async (hour: number) => {
    await db().outboxMessage.deleteMany()
    await Promise.all([chaseTheSilent(minute(hour * 60)), chaseTheSilent(minute(hour * 60))])
    return db().outboxMessage.findMany()
  }
  await says("赵四", ATTEND)
  expect(await toldAt(23)).toEqual([])
  expect(await toldAt(24)).toMatchObject([{ channel: "folder" }, { channel: "folder" }])
  await says("李龚", ATTEND)
  expect(await toldAt(36)).toMatchObject([{ payload: { name: "周海燕", values: { detail: "王伟" } } }])
  const { event } = (await eventFor(session.organiser, eventId)) as EventAccess
  const dueAt = async (hour: number) => {
    const stopped = vi.spyOn(clock, "now").mockReturnValue(minute(hour * 60))
    return (await snapshotOf(event).finally(() => stopped.mockRestore())).units.callsDue
  }
  expect([await dueAt(41), await dueAt(42)]).toEqual([[], ["会场调整"]])
  await says("王伟", ATTEND)
  expect(await dueAt(42)).toEqual([])
})

describe("a reminder that waits in the outbox", () => {
  const waiting = async (kind: string) =>
    (await db().outboxMessage.findMany({ where: { kind } })).map(({ payload }) => mailPayload.parse(payload))
  const readers = async () => (await waiting("reminder")).map(({ name }) => name).sort()
  let noticeId: string
  beforeEach(async () => {
    await switchOn({ kind: "folder", url: "/export" })
    const asking = { wantsAnswer: true, asksAbout: "EVENT", answerBy: minute(48 * 60).toISOString() } as const
    await notify(session, ["王伟", "李龚", "赵四"].map(idOf), now, asking)
    noticeId = (await db().notice.findFirstOrThrow({ where: { kind: "EXPLICIT" } })).id
  })

  it.each([
    ["timed", 24, () => chaseTheSilent(minute(24 * 60))],
    ["manual", 1, () => remindOpen(session.organiser, eventId, noticeId, minute(60))],
  ])("is withdrawn when its reader replies: %s", async (_, hour, remind) => {
    await remind()
    expect(await readers()).toEqual(["李龚", "王伟", "赵四"])
    await says("王伟", ATTEND)
    await chaseTheSilent(minute(hour * 60 + 1))
    expect(await readers()).toEqual(["李龚", "赵四"])
  })

  it("gives way to that of a new deadline", async () => {
    await chaseTheSilent(minute(24 * 60))
    const input = { eventId, noticeId, answerBy: minute(72 * 60) }
    accepted(await changeReplyDeadline(session.organiser, input, minute(24 * 60 + 1)))
    expect(await readers()).toEqual(["李龚", "王伟", "赵四"])
  })

  it("names to a liaison only those who are still silent", async () => {
    const namedAt = async (later: number) => {
      await chaseTheSilent(minute(36 * 60 + later))
      return (await waiting("unit")).map(({ values }) => values.detail).filter((detail) => /王伟|李龚/.test(detail))
    }
    expect(await namedAt(0)).toEqual([expect.stringContaining("李龚")])
    await says("李龚", ATTEND)
    expect(await namedAt(1)).toEqual(["王伟"])
    await says("王伟", ATTEND)
    expect(await namedAt(2)).toEqual([])
  })
})

it("lists leaders first, lets one of two call, and puts back whoever does not pick up", async () => {
  await db().participation.update({ where: { id: idOf("赵四") }, data: { rank: 1 } })
  const recipientId = await copyOf("赵四")
  const call = (by: Actor, result: string, later: number) =>
    recordCall(by, callInput.parse({ eventId, recipientId, result }), minute(later))
  const placeAt = async (later: number) =>
    (await callListFor(session.organiser, eventId, null, minute(later)))?.rows.findIndex(({ name }) => name === "赵四")
  expect(
    (await Promise.all([session.organiser, session.second].map((by) => call(by, "calling", 0)))).map(codeOf).sort(),
  ).toEqual(["accepted", "being_called"])
  accepted(await call(session.second, "noAnswer", 5))
  expect(await placeAt(34)).toBeGreaterThan(2)
  expect(await placeAt(35)).toBe(0)
  accepted(await call(session.organiser, "attends", 35))
  expect(await placeAt(35)).toBe(-1)
})

it("a liaison answers a notice about one meeting for the silent of their unit, and for that meeting only", async () => {
  const { noticeId } = await notify(session, ["王伟", "李龚", "赵四"].map(idOf), now, {
    wantsAnswer: true,
    meetingId: session.opening,
  })
  const reply = async (participationId: string, said: object) =>
    codeOf(
      await replyToNotice(as("周海燕"), noticeReplyInput.parse({ eventId, noticeId, participationId, ...said }), now),
    )
  expect(await reply("all", { answer: "SUBSTITUTE" })).toBe("substitute_for_one")
  expect(await reply(idOf("王伟"), LEAVE)).toBe("accepted")
  for (const name of ["王伟", "赵四"]) expect(await reply(idOf(name), ATTEND)).toBe("changed_meanwhile")
  expect(await reply("all", ATTEND)).toBe("accepted")
  expect((await receiptLines(db(), eventId, noticeId)).map(({ name, standing }) => name + standing).sort()).toEqual([
    "李龚attends",
    "王伟asksLeave",
    "赵四unanswered",
  ])
  expect(await wang()).toMatchObject({ standing: "unanswered" })
})
