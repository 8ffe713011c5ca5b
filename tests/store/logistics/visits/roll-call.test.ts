import { expect, test } from "vitest"
import { must } from "@/lib/cli/demo/must"
import { eventFor } from "@/lib/core/events/queries/access"
import type { DelegateActor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { timeOf } from "@/lib/kernel/zoned"
import { boardingOf } from "@/lib/logistics/buses/rules/boarding"
import { leadsBus } from "@/lib/logistics/buses/store/leader"
import { visitFor } from "@/lib/logistics/visits/queries/visit"
import { addPeopleInput, createVisitInput, stopInput, visitRideInput } from "@/lib/logistics/visits/schema/inputs"
import { saveVisitRide } from "@/lib/logistics/visits/store/logistics"
import { addVisitPeople, removeVisitPerson } from "@/lib/logistics/visits/store/people"
import { saveStop } from "@/lib/logistics/visits/store/programme"
import { markRollCall, rollCallView, saveBusLeader } from "@/lib/logistics/visits/store/roll-call"
import { createVisit } from "@/lib/logistics/visits/store/visit"
import { db } from "@/lib/platform/db"
import { fileTables } from "@/lib/workflows/event-file/schema/tables"
import { eventFileOf } from "@/lib/workflows/event-file/store/export"
import { importEvent } from "@/lib/workflows/event-file/store/import"
import { heldForDelegate } from "@/lib/workflows/privacy/queries/held"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const NOW = new Date("2027-03-02T10:00+08:00")
const day = "2027-03-09"

async function visitOf(kind: "reception" | "inspection", login: string = kind) {
  const clerk = await makeUser(login, "CLERK")
  const fields = { kind, unit: "城关镇", purpose: "考察", startsOn: day, endsOn: day }
  const { eventId } = must("visit", await createVisit(clerk, createVisitInput.parse(fields), NOW))
  const add = async (side: string, names: string, everywhere = true) =>
    must(side, await addVisitPeople(clerk, addPeopleInput.parse({ eventId, side, names, everywhere }), NOW))
  await add(kind === "reception" ? "guest" : "deputy", "顾明远 男\n邵立新 男")
  return { clerk, eventId, add, read: () => visitFor(clerk, eventId, NOW) }
}

test("a host who joins the programme later gets a seat in its car", async () => {
  const { clerk, eventId, add, read } = await visitOf("reception")
  const ride = visitRideInput.parse({ eventId, fromId: "机关", toId: "东山镇", day, time: "08:20" })
  must("ride", await saveVisitRide(clerk, ride, NOW))
  await add("host", "周海燕 女")
  await add("host", "陈国平 男", false)
  expect((await read()).requests).toMatchObject([{ groupCount: 2, riders: [{ name: "周海燕" }] }])
})

test("the leader of an inspection sees before each departure who is not aboard, and nobody else does", async () => {
  const { clerk, eventId, add, read } = await visitOf("inspection")
  await add("host", "周海燕 女")
  const { visitors, hosts } = (await read()).visit
  const [gu, shao, zhou] = [...visitors, ...hosts].map(({ id }) => id)
  for (const [from, to, place, attendeeIds] of [
    ["08:30", "10:00", "污水厂", [gu, shao, zhou]],
    ["10:15", "11:00", "镇政府", [gu, zhou]],
    ["11:00", "11:45", "镇政府", [gu, zhou]],
  ]) {
    const stop = stopInput.parse({ eventId, day, from, to, title: `视察${from}`, place, attendeeIds })
    must("stop", await saveStop(clerk, stop, NOW))
  }
  const as = (participationId: string): DelegateActor => ({
    kind: "delegate",
    eventId,
    participationId,
    name: "带车人",
  })
  expect(codeOf(await saveBusLeader(clerk, { eventId, leaderId: "nobody" }, NOW))).toBe("no_such_person")
  must("leader", await saveBusLeader(clerk, { eventId, leaderId: zhou }, NOW))
  expect([await leadsBus(as(zhou)), await rollCallView(as(gu), NOW)]).toEqual([true, null])
  const { rides } = await rollCallView(as(zhou), NOW)
  expect(rides.map(({ start, end }) => `${start}>${end}`)).toEqual([
    "集合地点>污水厂",
    "污水厂>镇政府",
    "镇政府>集合地点",
  ])

  const car = { eventId, fromId: "机关", toId: "污水厂", day, time: "08:00", backTime: "11:50", attendeeIds: [gu] }
  must("ride", await saveVisitRide(clerk, visitRideInput.parse(car), NOW))
  const booked = (await rollCallView(as(zhou), NOW)).rides
  expect(booked.map(({ from, start, end }) => `${timeOf(fromMinutes(from), "Asia/Shanghai")} ${start}>${end}`)).toEqual(
    ["08:00 机关>污水厂", "10:00 污水厂>镇政府", "11:50 镇政府>机关"],
  )

  const mark = (by: string, participationIds: string[], mark: "aboard" | "awaited", second: number) => {
    const deed = { runId: rides[1].runId, leg: rides[1].leg, participationIds, mark }
    return markRollCall(as(by), { nonce: `n${second}`, at: new Date(+NOW + second * 1000), deed })
  }
  must("marks", await mark(zhou, [gu, zhou], "aboard", 2))
  must("an earlier mark", await mark(zhou, [gu], "awaited", 1))
  expect(codeOf(await mark(gu, [shao], "aboard", 3))).toBe("not_bus_leader")
  const view = await rollCallView(as(zhou), NOW)
  const awaited = view.rides.map(({ riders, marks }) =>
    boardingOf(riders, marks).awaited.map((id) => view.people[id].name),
  )
  expect(awaited.map(({ length }) => length)).toEqual([3, 1, 3])
  expect(awaited[1]).toEqual(["邵立新"])

  must("removal", await removeVisitPerson(clerk, { eventId, participationId: zhou }, NOW))
  expect((await read()).busLeaderId).toBe("")
})

/** An inspection whose two deputies are aboard. */
async function called(login: string) {
  const { clerk, eventId, read } = await visitOf("inspection", login)
  const ids = (await read()).visit.visitors.map(({ id }) => id)
  const stop = { eventId, day, from: "08:30", to: "10:00", title: "视察污水厂", attendeeIds: ids }
  must("stop", await saveStop(clerk, stopInput.parse(stop), NOW))
  must("leader", await saveBusLeader(clerk, { eventId, leaderId: ids[0] }, NOW))
  const leader = { kind: "delegate", eventId, participationId: ids[0], name: "顾明远" } as const
  const [{ runId, leg }] = (await rollCallView(leader, NOW)).rides
  must(
    "marks",
    await markRollCall(leader, { nonce: "n1", at: NOW, deed: { runId, leg, participationIds: ids, mark: "aboard" } }),
  )
  return { clerk, eventId, ids, leader, admin: await makeUser(`${login}-admin`, "ADMINISTRATOR") }
}

const markedIn = async (eventId: string): Promise<string[]> =>
  (await db().visitStop.findMany({ where: { eventId } })).flatMap(({ rollCall }) =>
    Object.values(rollCall).flatMap(Object.keys),
  )

test("a rider's own marks are in their copy", async () => {
  const lines = await heldForDelegate((await called("copy")).leader, "zh-CN", () => "")
  expect(lines.filter((line) => line.join().includes("已上车"))).toEqual([
    ["接待", "2027-03-02 10:00", "视察污水厂，去程点名，已上车"],
  ])
})

test("the marks go with a rider who is erased or taken off the visit", async () => {
  const { clerk, admin, eventId, ids } = await called("erasure")
  must("erasure", await erasePerson(admin, { eventId, participationId: ids[1] }))
  expect(await markedIn(eventId)).toEqual([ids[0]])
  must("removal", await removeVisitPerson(clerk, { eventId, participationId: ids[0] }, NOW))
  expect(await markedIn(eventId)).toEqual([])
})

test("the marks travel in the event file, but not without personal data or into next year, and a file may lack them", async () => {
  const { admin, eventId } = await called("file")
  const { event } = await eventFor(admin, eventId)
  const { tables } = await eventFileOf(event, true, NOW)
  const taken = async (given: object, startsOn = "") =>
    must("import", await importEvent(admin, { tables: fileTables.parse(given) }, { startsOn, title: "" }, NOW)).eventId
  const anonymous = await eventFileOf(event, false, NOW)
  await db().event.delete({ where: { id: eventId } })
  const same = await taken(tables)
  const riders = await db().participation.findMany({ where: { eventId: same } })
  expect((await markedIn(same)).sort()).toEqual(riders.map(({ id }) => id).sort())
  expect(await markedIn(await taken(tables, "2028-03-07"))).toEqual([])
  expect(anonymous.tables.VisitStop).toMatchObject([
    { rollCall: expect.toSatisfy((marks) => Object.keys(marks).length === 0) },
  ])
  await db().event.delete({ where: { id: same } })
  const older = { ...tables, VisitStop: tables.VisitStop.map(({ rollCall: _, ...stop }) => stop) }
  expect(await markedIn(await taken(older))).toEqual([])
})
