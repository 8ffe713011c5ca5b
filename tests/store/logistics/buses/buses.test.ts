// @module-tag long
import { expect, onTestFinished, test, vi } from "vitest"
import { recordReturn } from "@/lib/core/leave/store/periods"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { sheetWithContext } from "@/lib/day/run-sheet/queries/sheets"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { timeOf } from "@/lib/kernel/zoned"
import { busesFor, pickUpRequests } from "@/lib/logistics/buses/queries/page-data"
import { proposeRiders } from "@/lib/logistics/buses/rules/propose"
import { busPaperInput, saveArrivalInput, saveBusInput, saveRunsInput } from "@/lib/logistics/buses/schema/inputs"
import {
  delayArrival,
  removeArrival,
  saveArrival,
  sendPickUps,
  takeReceipts,
} from "@/lib/logistics/buses/store/arrivals"
import { markBoarding } from "@/lib/logistics/buses/store/boarding"
import { removeBus, saveBus, saveRuns } from "@/lib/logistics/buses/store/buses"
import { coverage } from "@/lib/logistics/buses/store/coverage"
import { followMeetings, followPeople } from "@/lib/logistics/buses/store/jobs"
import { leaderView } from "@/lib/logistics/buses/store/leader"
import { printBuses } from "@/lib/logistics/buses/store/paper"
import { adoptRiders, seatRiders } from "@/lib/logistics/buses/store/riders"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { nounSentence } from "@/lib/platform/noun-words"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { copyEvent } from "@/lib/workflows/event-file/store/import"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { progressOf } from "@/lib/workflows/late-change/queries/progress"
import { linesOfPerson } from "@/lib/workflows/personal-page/queries"
import { snapshotOf } from "@/lib/workflows/readiness/queries/snapshot"
import { lateDesk, later, saidBy } from "@/tests/store/workflows/late-change/desk"
import { accepted, codeOf, published } from "@/tests/store/workflows/publishing/flow"
import { at } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { expectFileAgrees } from "@/tests/support/file-agrees"
import { makeChange, undoAndReview } from "@/tests/support/late-change"
import { textInFile } from "@/tests/support/readers/file-text"
import { tellEverybody, waitingLines } from "@/tests/support/untold"

freshDatabase()
const now = later(1)
const clockOf = (instant: Date): string => timeOf(instant, "Asia/Shanghai")

/** A published session whose two delegations ride two buses to the opening. 周海燕 leads the first. */
async function withBuses(prepare?: Parameters<typeof lateDesk>[0]) {
  const late = await lateDesk(prepare)
  const { eventId, organiser, opening } = late.session
  const desk = async () => await busesFor(organiser, eventId, now)
  const save = (bus: object) => saveBus(organiser, saveBusInput.parse({ eventId, stop: "云溪宾馆", ...bus }), now)
  accepted(await save({ name: "1号车", seats: 4, leaderId: late.idOf("周海燕") }))
  accepted(await save({ name: "2号车", seats: 2 }))
  const busIds = (await desk()).buses.map(({ id }) => id)
  const runs = (more: object = {}) =>
    saveRuns(
      organiser,
      saveRunsInput.parse({ eventId, meetingIds: [opening], busIds, before: 40, after: 10, minutes: 15, ...more }),
      now,
    )
  accepted(await runs())
  const wish = { anew: false, lodgedOnly: false }
  const before = await desk()
  const { seen } = proposeRiders(before, before.context, wish, before.now)
  accepted(await adoptRiders(organiser, { ...wish, eventId, seen }, now))
  expect(codeOf(await adoptRiders(organiser, { ...wish, eventId, seen }, now))).toBe("changed_meanwhile")
  const riders = async () => {
    const { shuttles, nameOf } = await desk()
    return shuttles[0].runs.map((run) => run.riders.map(nameOf))
  }
  const ownLines = async (name: string) => {
    const person = { eventId, participationId: late.idOf(name), now: toMinutes(now), meetings: [], stateOf: () => null }
    const lines = (await linesOfPerson(person)).filter(({ noun }) => noun === "buses")
    return lines.map(({ sentence }) => nounSentence("buses", sentence, { locale: "zh-CN", zone: "Asia/Shanghai" }))
  }
  return {
    ...late,
    ...late.session,
    event: before.event,
    preview: late.desk,
    desk,
    save,
    runs,
    riders,
    ownLines,
    busIds,
  }
}

test("whoever has a further meeting at the venue is not sent back, by their page or by the leader's list", async () => {
  const { eventId, organiser, idOf, ownLines } = await withBuses(async ({ debate }) => {
    await db().meeting.update({ where: { id: debate }, data: { startsAt: at("2027-01-13", "10:50") } })
  })
  const ridesBack = async (name: string) => (await ownLines(name)).some((line) => line.startsWith("散会后"))
  expect([await ridesBack("王伟"), await ridesBack("张三")]).toEqual([false, true])
  const view = await leaderView({ kind: "delegate", name: "周海燕", eventId, participationId: idOf("周海燕") }, now)
  expect(view.rides.map(({ riders }) => riders.length)).toEqual([3, 1])
  const input = busPaperInput.parse({ eventId, paper: "lists", format: "pdf" })
  const { bytes } = accepted(await printBuses(organiser, input, { now, locale: "zh-CN" }))
  expect((await textInFile(Buffer.from(bytes))).replace(/\s/g, "")).toMatch(/不乘返程.*第一次全体会议李龚、王伟/)
})

test("somebody who is added to a published meeting hears what that does to their rides", async () => {
  const { session, eventId, debate, idOf } = await withBuses(async ({ debate }) => {
    await db().meeting.update({ where: { id: debate }, data: { startsAt: at("2027-01-13", "10:50") } })
  })
  await db().outboxMessage.updateMany({ data: { sentAt: now } })
  await tellEverybody(now)
  await db().person.updateMany({ where: { name: "张三" }, data: { email: "" } })
  await db().meetingScope.create({
    data: { meetingId: debate, role: "ATTEND", kind: "PERSON", participationId: idOf("张三") },
  })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  await published(session, now)
  const [line, ...others] = await waitingLines(now)
  expect([line.participationId, others]).toEqual([idOf("张三"), []])
  expect(line.news.lines.map(({ text }) => text).join()).toMatch(/代表团审议.*2号车/)
})

test.each(["leave", "removal"])("%s at noon frees the afternoon's seat and keeps the morning's list", async (way) => {
  const { eventId, event, organiser, debate, idOf, asked, runs, riders, desk } = await withBuses()
  accepted(await runs({ meetingIds: [debate] }))
  const morning = await riders()
  const id = idOf("王伟")
  const noon = at("2027-01-13", "12:00")
  const spy = vi.spyOn(clock, "now").mockReturnValue(noon)
  onTestFinished(() => spy.mockRestore())
  if (way === "leave") {
    const input = asked({ what: "leave", who: id, scope: "event", reason: "住院", approvedBy: "主任" })
    accepted(await makeChange(organiser, { ...input, publish: false }, noon))
  } else {
    accepted(await deleteParticipants(organiser, { eventId, ids: [id] }))
    await inTransaction((tx) => coverage[0].release({ tx, actor: organiser, event, now: noon }, [id]))
  }
  expect(await db().busRider.count({ where: { participationId: id } })).toBe(0)
  expect(await riders()).toEqual(morning)
  expect((await desk()).shuttles[1].runs.flatMap((run) => run.riders)).not.toContain(id)
})

test("next year's copy gives a bus to whoever lost theirs by a leave", async () => {
  const { eventId, organiser, idOf, asked, confirm } = await withBuses()
  const leave = { what: "leave", who: idOf("王伟"), scope: "event", reason: "住院", approvedBy: "李秋实" }
  accepted(await confirm(asked(leave), { publish: false }))
  const next = accepted(await copyEvent(organiser, { eventId, title: "三次会议", startsOn: "2028-01-12" }, now))
  const { shuttles, nameOf } = await busesFor(organiser, next.eventId, now)
  expect(shuttles[0].runs[0].riders.map(nameOf)).toEqual(["周海燕", "李龚", "王伟"])
})

test("riders are shared out, moved by hand and told; the leader counts them; the run sheet has the buses", {
  tags: "ci",
}, async () => {
  const { eventId, event, organiser, clerk, outsider, opening, idOf, desk, save, riders, ownLines, busIds } =
    await withBuses()
  expect(await riders()).toEqual([
    ["周海燕", "李龚", "王伟"],
    ["张三", "赵四"],
  ])
  expect(await ownLines("王伟")).toEqual([
    "1月13日 周三 07:50 在云溪宾馆乘1号车，带车人周海燕",
    expect.stringMatching(/^散会后/),
  ])
  const seat = (name: string, to: string, actor = organiser) =>
    seatRiders(actor, { eventId, participationIds: [idOf(name)], meetingId: opening, to }, now)
  const refused = [
    await seat("王伟", busIds[1]),
    await seat("周海燕", "ownWay"),
    await seat("王伟", "ownWay", clerk),
    await seat("王伟", "ownWay", outsider),
    await save({ name: "1号车", seats: 9 }),
    await save({ name: "3号车" }),
    await save({ name: "3号车", seats: 9, leaderId: idOf("周海燕") }),
  ]
  expect(refused.map(codeOf)).toEqual([
    "bus_full",
    "rider_leads_bus",
    "not_allowed",
    "no_such_event",
    "bus_name_taken",
    "bus_needs_seats",
    "leads_other_bus",
  ])
  expect(accepted(await seat("赵四", busIds[0])).toCall).toEqual(["赵四"])
  expect(await ownLines("赵四")).toContainEqual(expect.stringContaining("乘1号车"))

  const delegate = (name: string) => ({ kind: "delegate", name, eventId, participationId: idOf(name) })
  const runId = (await desk()).shuttles[0].runs[0].id
  const mark = (by: string, nonce: string, minute: number, kind: string) =>
    markBoarding(delegate(by), {
      nonce,
      at: later(minute),
      deed: { runId, leg: "out", participationIds: [idOf("王伟")], mark: kind },
    })
  for (const [nonce, minute, kind] of [
    ["second", 3, "aboard"],
    ["first", 2, "awaited"],
    ["second", 3, "aboard"],
  ])
    accepted(await mark("周海燕", nonce, minute, kind))
  expect(codeOf(await mark("李龚", "third", 4, "awaited"))).toBe("not_bus_leader")
  const view = await leaderView(delegate("周海燕"), now)
  expect(view.rides.map(({ marks }) => marks)).toEqual([{ [idOf("王伟")]: "aboard" }, {}])
  expect(Object.values(view.people).map(({ name }) => name)).not.toContain("张三")
  expect(await db().auditEntry.count({ where: { eventId, action: "bus.boarding" } })).toBe(1)
  expect(await leaderView(delegate("李龚"), now)).toBeNull()
  expect((await sheetWithContext(event, opening)).buses).toEqual([
    { title: "1号车、2号车", after: 10, leaderIds: [idOf("周海燕")] },
  ])
  await expectFileAgrees(eventId)

  accepted(await removeBus(organiser, { eventId, busId: busIds[0] }, now))
  accepted(await save({ busId: busIds[1], name: "2号车", seats: 3 }))
  const [column] = coverage
  const covered = await column.read({ event, locale: "zh-CN", now, day: null }, await snapshotOf(event))
  expect(["王伟", "张三", "周海燕"].map((name) => covered.coverOf(idOf(name)))).toEqual(["hole", "has", "none"])
  const fill = (name: string) =>
    inTransaction((tx) => column.fill({ tx, actor: organiser, event, now }, idOf(name), busIds[1]))
  expect((await covered.fillings(idOf("王伟"))).map(({ key }) => key)).toEqual([busIds[1], "ownWay"])
  expect([await fill("王伟"), await fill("李龚")].map(codeOf)).toEqual(["accepted", "changed_meanwhile"])
})

test("a late change seats a newcomer, frees an absent person's seat, replaces a leader and follows a meeting", async () => {
  const { eventId, organiser, opening, idOf, asked, preview, confirm, riders, desk } = await withBuses()
  const leave = (name: string) =>
    asked({ what: "leave", who: idOf(name), scope: "event", reason: "住院", approvedBy: "主任" })
  const undo = async (changeId: string) => accepted(await undoAndReview(organiser, { eventId, changeId }, later(6)))
  const usual = await riders()
  expect(saidBy((await preview(leave("赵四"))).lines, "buses.riders")).toEqual(["退掉赵四的车位"])
  const { changeId } = accepted(await confirm(leave("赵四")))
  expect(await db().busRider.count({ where: { participationId: idOf("赵四") } })).toBe(0)
  await undo(changeId)
  expect(await riders()).toEqual(usual)

  const joins = (name: string) => asked({ what: "joins", name, category: "DEPUTY" })
  accepted(await confirm(joins("韩雪梅")))
  expect((await riders())[0]).toContain("韩雪梅")
  expect(saidBy((await preview(joins("马淑平"))).lines, "buses.riders")).toEqual(["车辆均已满员，马淑平尚未安排乘车"])

  accepted(await confirm(leave("周海燕")))
  expect((await desk()).buses[0].leaderId).toBe(idOf("李龚"))
  const moved = asked({ what: "time", meetingId: opening, day: "2027-01-13", from: "09:00" })
  expect(saidBy((await preview(moved)).lines, "buses.runs")).toEqual([
    expect.stringContaining("1号车、2号车 去程 08:20，返程 11:10"),
    expect.stringContaining("请电话告知1号车、2号车的司机"),
  ])
  await undo(accepted(await confirm(moved)).changeId)
  await db().venue.updateMany({
    where: { rooms: { some: { meetings: { some: { id: opening } } } } },
    data: { name: "云溪宾馆" },
  })
  expect(saidBy((await preview(moved)).lines, "buses.runs")[1]).toContain("与班车的上车地点相同")
})

test("a newcomer for whom no bus has room stays open on the page of the change until they are seated", async () => {
  const { eventId, organiser, asked, confirm, event } = await withBuses()
  const joins = (name: string) => asked({ what: "joins", name, category: "DEPUTY" })
  accepted(await confirm(joins("韩雪梅")))
  const { changeId } = accepted(await confirm(joins("马淑平")))
  const ticks = async () => {
    const [change] = (await changesOf(organiser, eventId, changeId)).changes
    return (await progressOf(event, change)).filter(({ page }) => page === "buses").map(({ done }) => done)
  }
  expect(await ticks()).toEqual([false])
  const { id } = await db().participation.findFirstOrThrow({ where: { eventId, person: { name: "马淑平" } } })
  accepted(await seatRiders(organiser, { eventId, participationIds: [id], meetingId: null, to: "ownWay" }, now))
  expect(await ticks()).toEqual([true])
})

test("a vehicle of the fleet is held for its runs, refused while it is taken, and follows its meeting", async () => {
  const { eventId, organiser, opening, save, runs, desk, busIds } = await withBuses()
  const { id: vehicleId } = await db().vehicle.create({
    data: { name: "中巴", plate: "浙A12345", kind: "MINIBUS", seats: 19, licence: "B1" },
  })
  const holds = async () =>
    (await db().occupancy.findMany({ where: { subjectId: vehicleId } })).map(({ from, to }) => [from, to].map(clockOf))
  accepted(await save({ busId: busIds[0], name: "1号车", vehicleId }))
  expect([(await desk()).buses[0], await holds()]).toMatchObject([
    { seats: 19, plate: "浙A12345" },
    [["07:50", "10:55"]],
  ])
  expect(await save({ busId: busIds[1], name: "2号车", vehicleId })).toMatchObject({ ok: false })
  accepted(await runs({ after: undefined }))
  expect(await holds()).toEqual([["07:50", "08:05"]])
  await db().meeting.update({ where: { id: opening }, data: { startsAt: at("2027-01-13", "09:30") } })
  const unheld = async () => (await snapshotOf((await desk()).event)).buses.unheld
  expect(await unheld()).toHaveLength(1)
  await followMeetings(now)
  expect([await holds(), await unheld()]).toEqual([[["08:50", "09:05"]], []])
  accepted(await removeBus(organiser, { eventId, busId: busIds[0] }, now))
  expect(await holds()).toEqual([])
})

test("arrivals from receipts become requests for cars, which follow a late train and an absence", async () => {
  const { eventId, organiser, idOf, desk, asked, confirm, ownLines } = await withBuses()
  const receipts = {
    李龚: "1月12日 15:20 G1234 云溪东站",
    王伟: "1月12日 15:40 D302 云溪东站",
    张三: "1月12日 02:00 K56 云溪站",
  }
  for (const [name, arrival] of Object.entries(receipts))
    await db().unitReply.create({
      data: { participationId: idOf(name), content: { answer: "ATTEND", arrival }, authorName: "联络员", at: now },
    })
  accepted(await takeReceipts(organiser, { eventId, station: "" }, now))
  expect((await desk()).receipts.map(({ doubt }) => doubt)).toEqual(["night"])
  const night = { eventId, participationId: idOf("张三"), due: "2027-01-12T02:00", station: "云溪站" }
  expect(codeOf(await saveArrival(organiser, saveArrivalInput.parse(night), now))).toBe("arrival_at_night")
  accepted(await saveArrival(organiser, saveArrivalInput.parse({ ...night, atNight: true }), now))
  const send = (destination: string) => sendPickUps(organiser, { eventId, destination }, now)
  expect([await send(""), await send("云溪宾馆"), await send("云溪宾馆")].map(codeOf)).toEqual([
    "pick_up_needs_destination",
    "accepted",
    "nothing_to_send",
  ])
  const requests = async () =>
    [...(await pickUpRequests(eventId)).values()].map(({ at: minute, riders }) =>
      [clockOf(fromMinutes(minute)), ...riders.map(({ name }) => name)].join(" "),
    )
  expect(await requests()).toEqual(["02:00 张三", "15:40 李龚 王伟"])
  expect(await ownLines("王伟")).toContain("1月12日 周二 15:40 在云溪东站接站，车辆正在安排")
  const delay = async (lateMinutes: number) =>
    accepted(await delayArrival(organiser, { eventId, participationId: idOf("李龚"), lateMinutes }, now))
  await delay(40)
  expect(await requests()).toEqual(["02:00 张三", "16:00 王伟 李龚"])
  await delay(120)
  expect(await requests()).toEqual(["02:00 张三", "15:40 王伟", "17:20 李龚"])
  await expectFileAgrees(eventId)
  accepted(
    await confirm(asked({ what: "leave", who: idOf("王伟"), scope: "event", reason: "住院", approvedBy: "主任" })),
  )
  accepted(await removeArrival(organiser, { eventId, participationId: idOf("张三") }, now))
  expect(await requests()).toEqual(["17:20 李龚"])
  await followPeople(now)
  expect(await requests()).toHaveLength(1)
  await db().participation.delete({ where: { id: idOf("李龚") } })
  await followPeople(now)
  expect(await requests()).toEqual([])
})

test("a sign names a delegation whole only if all of it rides that bus", async () => {
  const { eventId, organiser, opening, idOf, busIds } = await withBuses()
  const signs = async (meetingId: string) => {
    const input = busPaperInput.parse({ eventId, paper: "signs", meetingId })
    const { bytes } = accepted(await printBuses(organiser, input, { now, locale: "zh-CN" }))
    return (await textInFile(Buffer.from(bytes))).match(/部分人员/g)?.length ?? 0
  }
  expect([await signs(""), await signs(opening)]).toEqual([0, 0])
  const move = { eventId, participationIds: [idOf("赵四")], meetingId: opening, to: busIds[0] }
  accepted(await seatRiders(organiser, move, now))
  expect(await signs(opening)).toBe(2)
})

test("the printed timetable has the published time while a move is only in the draft", async () => {
  const { eventId, organiser, opening } = await withBuses()
  const moved = { startsAt: at("2027-01-13", "19:00"), endsAt: at("2027-01-13", "21:00") }
  await db().meeting.update({ where: { id: opening }, data: moved })
  const input = busPaperInput.parse({ eventId, paper: "lists", format: "pdf" })
  const { bytes } = accepted(await printBuses(organiser, input, { now, locale: "zh-CN" }))
  expect((await textInFile(Buffer.from(bytes))).match(/\d\d:\d0/g)).toEqual(expect.arrayContaining(["07:50", "10:40"]))
})

test("a return that the office enters before the leave begins gives the seat on the bus back", async () => {
  const { eventId, organiser, idOf, asked, confirm, riders } = await withBuses()
  const before = await riders()
  accepted(
    await confirm(asked({ what: "leave", who: idOf("王伟"), scope: "event", reason: "住院", approvedBy: "主任" })),
  )
  expect(await riders()).not.toEqual(before)
  const { id } = await db().presence.findFirstOrThrow({
    where: { participationId: idOf("王伟"), decision: "APPROVED" },
  })
  accepted(await editPlan(recordReturn)(organiser, { eventId, id }, later(6)))
  expect(await riders()).toEqual(before)
})
