// @module-tag long
import { expect, test } from "vitest"
import { allowancesFor, statementsFor } from "@/lib/cars/car-accounts/queries/allowances"
import { carCostsOfEvent } from "@/lib/cars/car-accounts/queries/event-costs"
import { previewList } from "@/lib/cars/car-accounts/queries/import"
import { allowanceOfLink, driverOfLink, driversToLink, driverView } from "@/lib/cars/car-accounts/queries/links"
import { registerFor, registerTripFor } from "@/lib/cars/car-accounts/queries/register"
import { search } from "@/lib/cars/car-accounts/queries/search"
import { sheetOf } from "@/lib/cars/car-accounts/queries/sheets"
import { vehicleAccountsFor } from "@/lib/cars/car-accounts/queries/vehicle-accounts"
import { waiting } from "@/lib/cars/car-accounts/queries/waiting"
import { sharesPaid, tripSeen } from "@/lib/cars/car-accounts/rules/sheet"
import { allowanceInput, entryInput, expenseInput, grantInput, priceInput } from "@/lib/cars/car-accounts/schema/money"
import { exportInput } from "@/lib/cars/car-accounts/schema/papers"
import { pastTripInput, recordInput } from "@/lib/cars/car-accounts/schema/register"
import {
  addEntry,
  changeAllowance,
  grantAllowances,
  repeatAllowances,
  reverseEntry,
} from "@/lib/cars/car-accounts/store/allowances"
import { takeDriverEntry } from "@/lib/cars/car-accounts/store/driver"
import { setDriverLink } from "@/lib/cars/car-accounts/store/driver-links"
import { saveExpense } from "@/lib/cars/car-accounts/store/expenses"
import { importList } from "@/lib/cars/car-accounts/store/import"
import { exportList, printSlips } from "@/lib/cars/car-accounts/store/papers"
import { enterPastTrip } from "@/lib/cars/car-accounts/store/past-trips"
import { deletePrice, savePrice } from "@/lib/cars/car-accounts/store/prices"
import { answerDoubts, recordTrip, withdrawRecord } from "@/lib/cars/car-accounts/store/register"
import { carryOutAndSettle } from "@/lib/cars/car-accounts/store/reports"
import { mayDispatch } from "@/lib/cars/cars/policy"
import { planOfDay } from "@/lib/cars/cars/queries/plan"
import { placeRide } from "@/lib/cars/cars/rules/moves"
import { planSeen } from "@/lib/cars/cars/rules/rides"
import { withCars } from "@/lib/cars/cars/store/lock"
import { makeRequest } from "@/lib/cars/cars/store/requests"
import { writeDraft } from "@/lib/cars/cars/store/write"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { linesOfPerson } from "@/lib/workflows/personal-page/queries"
import { eraseUnlisted } from "@/lib/workflows/privacy/store/erase"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { pickerOf, randomOf } from "@/tests/support/random"
import { textInFile } from "@/tests/support/readers/file-text"
import { makeUser } from "@/tests/support/users"

freshDatabase({ forEachTest: true })

const DAY = "2027-03-09"
const at = (time: string, day = DAY): Date => new Date(`${day}T${time}+08:00`)
const EVENING = at("20:00")
const when = { now: EVENING, locale: "zh-CN" } as const

/** One car with its driver and one place, all imported; two leaders with allowances; 1.50 yuan a kilometre. */
async function office() {
  const admin = await makeUser("guanli", "ADMINISTRATOR")
  const base = await db().place.create({ data: { name: "机关" } })
  await db().carRule.create({ data: { id: "office", baseId: base.id } })
  const take = async (list, bytes: string | Buffer, name = "表.csv") => {
    const input = { list, file: { name, bytes: Buffer.from(bytes) }, answers: {} }
    const { digest, tables } = accepted(await previewList(admin, input, EVENING))
    const rows = tables.flatMap((table) => table.rows)
    const outcome = await importList(admin, { ...input, digest }, EVENING)
    return { statuses: rows.map(({ status }) => status), code: outcome.ok ? "ok" : outcome.refusal.code }
  }
  await take("vehicles", "车辆,车牌号,核载人数,司机,电话\n2号车,云A23456,5,吴一凡,13900000002\n")
  await take("places", "地点,车程,里程\n南坪镇,40,24\n")
  const vehicle = await db().vehicle.findFirstOrThrow({ include: { driver: true } })
  const place = await db().place.findFirstOrThrow({ where: { name: "南坪镇" } })
  const gao = await db().person.create({ data: { name: "高远", phone: "13800000001" } })
  const luo = await db().person.create({ data: { name: "罗建明", phone: "13800000002" } })
  accepted(await savePrice(admin, priceInput.parse({ validFrom: "2027-01-01", kmFen: "1.5" }), EVENING))
  accepted(
    await grantAllowances(admin, grantInput.parse({ year: 2027, personIds: [gao.id, luo.id], fen: "20000" }), EVENING),
  )
  /** Dispatches a request for each of these people, to leave at one time. Returns their trip. */
  const dispatch = async (
    leaves: Date,
    ...riders: { id: string; along?: string[]; waitsUntil?: Date }[]
  ): Promise<string> => {
    const early = at("06:00")
    let tripId = ""
    for (const { id, along = [], waitsUntil } of riders) {
      const wish = {
        originKind: "form",
        fromId: base.id,
        toId: place.id,
        at: toMinutes(leaves),
        riderIds: [id, ...along],
        purpose: "调研",
        payer: { kind: "person", id },
        ...(waitsUntil && { shape: "WAIT", backAt: toMinutes(waitsUntil) }),
      } as const
      const written = await withCars(admin, mayDispatch, async (tx) => {
        const { requestId } = accepted(await makeRequest(tx, admin, wish, early))
        const plan = await planOfDay(tx, new Date(+leaves + 8 * 3_600_000).toISOString().slice(0, 10), early)
        return writeDraft(
          tx,
          admin,
          plan,
          accepted(placeRide(plan, { requestId, leg: "OUT" }, { vehicleId: vehicle.id })),
        )
      })
      accepted(written)
      tripId = (await db().tripStop.findFirstOrThrow({ orderBy: { requestId: "desc" } })).tripId
    }
    return tripId
  }
  const seen = async (tripId: string) => ({ tripId, seen: tripSeen(await sheetOf(db(), tripId)) })
  const record = async (tripId: string, fields: object, now = EVENING) =>
    recordTrip(admin, recordInput.parse({ ...(await seen(tripId)), ...fields }), now)
  const balances = async () =>
    (await allowancesFor(admin, 2027, EVENING))?.allowances.map(({ balance }) => balance / 100)
  const linkOf = async (personId: string) =>
    standingLinkByToken((await standingLinksFor(admin, { personId }))[0].path.slice(3))
  const toDo = (now = EVENING) =>
    waiting({ actor: admin, now, locale: "zh-CN", zone: "Asia/Shanghai", personId: null, events: new Map() })
  const paper = async (input: object) => accepted(await exportList(admin, exportInput.parse(input), when)).bytes
  return { admin, vehicle, gao, luo, take, dispatch, seen, record, balances, linkOf, toDo, paper }
}

test("riders of one request who have an allowance pay equal parts, and a trip that has been charged keeps its payers", async () => {
  const { admin, gao, luo, dispatch, record } = await office()
  const sun = await db().person.create({ data: { name: "孙立军" } })
  const shared = await dispatch(at("09:00"), { ...gao, along: [sun.id, luo.id] })
  const single = await dispatch(at("14:00"), { ...gao, along: [sun.id] })
  const paid = async (tripId: string) =>
    Object.fromEntries(sharesPaid(await sheetOf(db(), tripId)).map(({ payer, fen }) => [payer.name, fen / 100]))
  const onSlip = async (trip: string) => {
    const { bytes } = accepted(await printSlips(admin, { trip }, when))
    return /费用承担(.*?)(?:审批|时间)/.exec((await textInFile(bytes)).replace(/\s/g, ""))?.[1]
  }
  expect([await onSlip(shared), await onSlip(single)]).toEqual(["高远、罗建明", "高远"])
  accepted(await record(shared, { outKm: "1000", inKm: "1048" }))
  expect(await onSlip(shared)).toBe("高远、罗建明")
  accepted(await record(single, { outKm: "1048", inKm: "1096" }))
  expect([await paid(shared), await paid(single)]).toEqual([{ 高远: 36, 罗建明: 36 }, { 高远: 72 }])

  accepted(await grantAllowances(admin, grantInput.parse({ year: 2027, personIds: [sun.id], fen: "9000" }), EVENING))
  const { id: priceId } = await db().carPrice.findFirstOrThrow()
  accepted(await deletePrice(admin, { priceId }, EVENING))
  accepted(await savePrice(admin, priceInput.parse({ validFrom: "2027-01-01", kmFen: "2" }), EVENING))
  const readings = { outKm: "1048", inKm: "1098", reason: "抄错" }
  accepted(await record(single, readings))
  expect([await paid(shared), await paid(single)]).toEqual([{ 高远: 48, 罗建明: 48 }, { 高远: 100 }])

  const [{ requestId }] = (await sheetOf(db(), single)).rides
  const charge = (payer: string) => record(single, { ...readings, rides: [{ requestId, purpose: "调研", payer }] })
  accepted(await charge(`person:${sun.id}`))
  expect(await paid(single)).toEqual({ 高远: 50, 孙立军: 50 })
  accepted(await charge("office:"))
  expect(await paid(single)).toEqual({ "": 100 })
})

test("a driver's phone has a trip that lies weeks ahead, so that one put off never reads as cancelled", async () => {
  const { admin, vehicle, gao, dispatch, linkOf } = await office()
  const tripId = await dispatch(at("09:00", "2027-04-13"), gao)
  accepted(await setDriverLink(admin, { personId: vehicle.driver.personId, wanted: true }, EVENING))
  const driver = await driverOfLink(await linkOf(vehicle.driver.personId))
  expect((await driverView(driver, at("07:00"))).trips.map(({ id }) => id)).toEqual([tripId])
})

test("a driver's entries are taken once, split between those who shared, and changed only by corrections", async () => {
  const { admin, vehicle, gao, luo, dispatch, seen, record, balances, linkOf, toDo } = await office()
  const tripId = await dispatch(at("09:00"), gao, luo)
  const second = await dispatch(at("14:00"), gao)
  const tomorrow = await dispatch(at("09:00", "2027-03-10"), gao)
  accepted(await setDriverLink(admin, { personId: vehicle.driver.personId, wanted: true }, EVENING))
  const driver = await driverOfLink(await linkOf(vehicle.driver.personId))
  expect((await driverView(driver, at("07:00"))).trips[0].calls.map(({ phone }) => phone).sort()).toEqual([
    gao.phone,
    luo.phone,
  ])
  const send = (nonce: string, deed: object, time = "11:00") =>
    takeDriverEntry(driver, { nonce, at: at(time), deed }, EVENING)
  const out = { kind: "out", tripId, km: 48_213 }
  const back = { kind: "in", tripId, km: 48_261, extraFen: 1 }
  for (const [nonce, deed] of [
    ["a", out],
    ["b", back],
    ["a", out],
    ["b", back],
    ["c", back],
  ] as const)
    accepted(await send(nonce, deed))
  expect((await balances())?.sort()).toEqual([19_963.99, 19_964])
  expect(codeOf(await send("d", { ...back, km: 48_262 }))).toBe("reading_recorded")
  expect(
    codeOf(await takeDriverEntry({ ...driver, id: "other" }, { nonce: "e", at: EVENING, deed: out }, EVENING)),
  ).toBe("trip_not_yours")
  expect(codeOf(await record(tomorrow, { outKm: "48261" }))).toBe("trip_not_yet")

  for (const sql of [
    `UPDATE "TripRecord" SET "inKm" = 48300`,
    `UPDATE "Trip" SET "driverId" = NULL`,
    `DELETE FROM "TripStop"`,
    `UPDATE "Trip" SET state = 'CANCELLED'`,
  ])
    await expect(db().$executeRawUnsafe(sql), sql).rejects.toThrow("recorded correction")
  for (const sql of [`UPDATE "CarEntry" SET fen = 0`, `DELETE FROM "CarEntry"`])
    await expect(db().$executeRawUnsafe(sql), sql).rejects.toThrow("never changed")

  expect(await record(second, { outKm: "48200" })).toMatchObject({
    refusal: { code: "reading_lower", lastKm: 48_261, input: "outKm" },
  })
  accepted(await send("f", { kind: "out", tripId: second, km: 48_361 }, "14:00"))
  accepted(await send("g", { kind: "breakdown", tripId: second, note: "爆胎" }, "14:20"))
  const items = await toDo()
  expect(items.map(({ sentence }) => sentence)).toEqual(["吴一凡报告2号车发生故障", "1 趟行程的里程读数待核实"])
  const day = /day=([\d-]+)&report=g$/.exec(items[0].href)[1]
  const seenPlan = planSeen(await planOfDay(db(), day, EVENING))
  accepted(await carryOutAndSettle(admin, { day, seen: seenPlan, put: [], cancel: [], report: "g" }, EVENING))
  accepted(await answerDoubts(admin, { ...(await seen(second)), answer: "中午送修" }, EVENING))
  expect(await toDo()).toEqual([])
  expect((await toDo(at("08:00", "2027-03-10"))).map(({ code }) => code)).toEqual(["trips_unrecorded"])

  const readings = { outKm: "48213", inKm: "48263" }
  expect(codeOf(await record(tripId, readings))).toBe("correction_reason")
  const stale = await seen(tripId)
  accepted(await record(tripId, { ...readings, reason: "读数输错" }))
  expect(codeOf(await recordTrip(admin, recordInput.parse({ ...stale, ...readings, reason: "又一次" }), EVENING))).toBe(
    "register_stale",
  )
  expect(await balances()).toEqual([19_962.5, 19_962.5])
  expect((await sheetOf(db(), tripId))?.corrections[0]).toMatchObject({
    reason: "读数输错",
    changes: expect.arrayContaining([{ field: "inKm", from: "48261", to: "48263" }]),
  })
  expect((await sheetOf(db(), second))?.doubts).toHaveLength(1)

  const [price] = await db().carPrice.findMany()
  expect(
    accepted(
      await savePrice(admin, priceInput.parse({ priceId: price.id, validFrom: "2027-01-01", kmFen: "2" }), EVENING),
    ),
  ).toEqual({ trips: 1 })
  expect(await balances()).toEqual([19_950, 19_950])
  accepted(await withdrawRecord(admin, { ...(await seen(tripId)), reason: "登记错了行程" }, EVENING))
  expect([await balances(), (await sheetOf(db(), tripId))?.state]).toEqual([[20_000, 20_000], "PLANNED"])
})

test("statements, slips and accounts add up, and each reader gets only their own", { tags: "ci" }, async () => {
  const { admin, vehicle, gao, luo, dispatch, record, balances, linkOf, paper } = await office()
  const tripId = await dispatch(at("09:00"), gao, luo)
  const cancelled = await dispatch(at("14:00"), gao)
  await db().trip.update({ where: { id: cancelled }, data: { state: "CANCELLED" } })
  accepted(await record(tripId, { outKm: "1000", inKm: "1048" }))
  const event = await db().event.create({ data: { title: "视察", shortTitle: "视察", startsOn: DAY, endsOn: DAY } })
  const past = pastTripInput.parse({
    vehicleId: vehicle.id,
    day: "2027-02-01",
    outTime: "09:00",
    to: "市人大",
    groupName: "视察组",
    payer: `event:${event.id}`,
    kilometres: 100,
  })
  accepted(await enterPastTrip(admin, past, EVENING))
  expect(codeOf(await enterPastTrip(admin, past, EVENING))).toBe("register_trip_known")
  expect(await carCostsOfEvent(event.id)).toMatchObject([{ day: "2027-02-01", metres: 100_000, fen: 15_000 }])
  const payer = `person:${gao.id}`
  accepted(
    await addEntry(
      admin,
      entryInput.parse({ payer, kind: "OTHER", day: "2027-02-10", fen: "30", note: "出租车" }),
      EVENING,
    ),
  )
  expect((await statementsFor(admin, { month: "2027-03", payer }, EVENING))?.statements).toMatchObject([
    { opening: 1_997_000, used: 3600, closing: 1_993_400 },
  ])
  for (const format of ["pdf", "xlsx"])
    expect(await textInFile(await paper({ list: "statement", period: "2027-03", format }))).toMatch(/19,?934/)
  expect(await textInFile(await paper({ list: "statement", period: "2027-03", format: "pdf" }))).toContain(
    "人民币叁拾陆元整",
  )
  expect(
    (await textInFile(await paper({ list: "statement", period: "2027-03", format: "pdf" }))).replace(/\s/g, ""),
  ).toMatch(/直达里程.*不计绕行.*等候费/)
  expect(await textInFile(await paper({ list: "statement", period: "2027-03", format: "xlsx", payer }))).toContain(
    "同车分摊",
  )
  const entryId = (await db().carEntry.findFirstOrThrow({ where: { kind: "OTHER" } })).id
  accepted(await reverseEntry(admin, { entryId }, EVENING))
  expect([codeOf(await reverseEntry(admin, { entryId }, EVENING)), await balances()]).toEqual([
    "account_gone",
    [19_964, 19_964],
  ])
  accepted(await repeatAllowances(admin, { year: 2028 }, EVENING))
  expect(await allowancesFor(admin, 2028, at("09:00", "2028-04-01"))).toMatchObject({
    lessThanLastYear: 22_200,
    allowances: { length: 2 },
  })
  accepted(
    await saveExpense(
      admin,
      expenseInput.parse({ vehicleId: vehicle.id, day: DAY, kind: "FUEL", fen: "111", litres: 14.8 }),
      EVENING,
    ),
  )
  expect((await vehicleAccountsFor(admin, 2027, EVENING))?.accounts).toMatchObject([
    { metres: 148_000, litresPer100Km: 10, fenPerKm: 75 },
  ])
  const slips = async (input: Parameters<typeof printSlips>[1]) =>
    (await textInFile(accepted(await printSlips(admin, input, when)).bytes)).replace(/\s/g, "")
  expect(await slips({ day: DAY })).toMatch(/派车单2027-0001.*1048/)
  expect(await slips({ day: DAY, by: "car" })).toMatch(/日出车单.*当日共1趟.*用车人签字2027-0001.*1048/)
  for (const by of ["trip", "car"] as const) expect(await slips({ day: DAY, by })).not.toContain("2027-0002")
  const voided = await db().trip.findFirstOrThrow({ where: { year: 2027, number: 2 } })
  expect(await slips({ trip: voided.id })).toContain("2027-0002号本单已作废")
  for (const list of ["drivers", "requests", "allowances", "costs", "prices"])
    expect(await textInFile(await paper({ list })), list).toMatch(/吴一凡|高远|2号车|1\.5/)
  expect(
    await search({ actor: admin, query: "2027-0001", locale: "zh-CN", event: null, best: () => [] }),
  ).toMatchObject([{ href: `/cars/register/${tripId}` }])

  const clerk = await makeUser("banshi", "CLERK")
  const door = await makeUser("menwei", "DOOR")
  expect((await registerFor(clerk, {}, EVENING))?.trips).toHaveLength(2)
  await db().place.update({ where: { name: "南坪镇" }, data: { home: true } })
  const routes = [admin, clerk].map(async (reader) => JSON.stringify(await registerTripFor(reader, tripId, EVENING)))
  expect((await Promise.all(routes)).map((text) => text.includes("南坪镇"))).toEqual([true, false])
  const closed = [
    allowancesFor(clerk, 2027, EVENING),
    statementsFor(clerk, {}, EVENING),
    driversToLink(clerk, EVENING),
    registerTripFor(door, tripId, EVENING),
  ]
  expect(await Promise.all(closed)).toEqual([null, null, null, null])
  expect(
    [
      await printSlips(clerk, { day: DAY }, when),
      await exportList(clerk, exportInput.parse({ list: "drivers" }), when),
    ].map(codeOf),
  ).toEqual(["not_allowed", "not_allowed"])
  accepted(await issueStandingLink(admin, { personId: gao.id }, EVENING))
  const link = await linkOf(gao.id)
  expect([(await allowanceOfLink(link, EVENING))?.allowance.balance, await driverOfLink(link)]).toEqual([
    1_996_400,
    null,
  ])
  const organiser = await makeUser("zuzhi", "ORGANISER")
  await db().person.update({ where: { id: gao.id }, data: { keptFor: "" } })
  await db().event.updateMany({ data: { shared: true } })
  await db().body.updateMany({ data: { shared: true } })
  expect(await standingLinksFor(organiser, { personId: gao.id })).toMatchObject([{ path: null }])
  await db().carRule.updateMany({ data: { approverId: organiser.id } })
  expect(await standingLinksFor(organiser, { personId: gao.id })).toMatchObject([{ path: expect.any(String) }])
  expect(await allowanceOfLink({ ...link, nouns: [] }, EVENING)).toBeNull()
  const place = await db().participation.findFirstOrThrow({ where: { eventId: OFFICE_ID, personId: gao.id } })
  const lines = await linesOfPerson({
    eventId: OFFICE_ID,
    participationId: place.id,
    now: toMinutes(EVENING),
    meetings: [],
    stateOf: () => "notBegun",
  })
  expect(lines.filter(({ noun }) => noun === "car-accounts")).toMatchObject([
    { sentence: { values: { yuan: "19964.00" } } },
  ])
})

test("imported trips double nothing, exports are read back as they are, and an erased payer leaves the sums", {
  tags: "ci",
}, async () => {
  const { admin, gao, take, record, balances, paper } = await office()
  const file =
    "日期,车辆,司机,乘车人,目的地,出车里程,收车里程\n2027-03-01,2号车,吴一凡,高远、罗建明,南坪镇,1000,1048\n2027-03-02,云A23456,,高远,北塘乡,1048,1058\n2027-03-03,2号车,,高远,北塘乡,1058,1050\n"
  expect(await take("trips", file)).toEqual({ code: "ok", statuses: ["create", "create", "error"] })
  expect(await balances()).toEqual([19_949, 19_964])
  const [first] = await db().trip.findMany({ orderBy: { startsAt: "asc" } })
  accepted(await record(first.id, { outKm: "1002", inKm: "1048", reason: "抄错" }))
  expect(await take("trips", file)).toEqual({
    code: "nothing_to_import",
    statuses: ["skipped", "unchanged", "error"],
  })
  for (const [list, exported] of [
    ["vehicles", "vehicles"],
    ["vehicles", "drivers"],
    ["places", "places"],
    ["trips", "register"],
  ]) {
    const { statuses } = await take(list, await paper({ list: exported }), "表.xlsx")
    expect(new Set(statuses.filter((status) => status !== "skipped")), exported).toEqual(new Set(["unchanged"]))
  }
  accepted(await eraseUnlisted(admin, { personId: gao.id }))
  const { statements } = await statementsFor(admin, { month: "2027-03" }, EVENING)
  expect(statements.map(({ payer, used }) => [payer.name, used])).toEqual([
    ["罗建明", 3450],
    ["", 4950],
  ])
})

test("balances follow a second reckoning through random corrections, prices and allowances", async () => {
  const { admin, gao, luo, dispatch, record, balances } = await office()
  const random = randomOf(43)
  const pick = pickerOf(random)
  const trips = [await dispatch(at("09:00"), gao), await dispatch(at("14:00"), luo)]
  const known = { kmFen: 150, grants: [2_000_000, 2_000_000], km: [0, 0], payers: [0, 1] }
  const [price] = await db().carPrice.findMany()
  for (let step = 0; step < 30; step++) {
    const which = random(2)
    const kind = pick(["trip", "trip", "price", "grant"])
    if (kind === "trip") {
      const { state, rides } = await sheetOf(db(), trips[which])
      known.km[which] = 100 + step
      if (state === "DONE") known.payers[which] = random(2)
      const payer = `person:${[gao, luo][known.payers[which]].id}`
      accepted(
        await record(trips[which], {
          kilometres: known.km[which],
          reason: "核对",
          rides: [{ requestId: rides[0].requestId, purpose: "调研", payer }],
        }),
      )
    } else if (kind === "price") {
      known.kmFen = 100 + random(100)
      accepted(
        await savePrice(
          admin,
          priceInput.parse({ priceId: price.id, validFrom: "2027-01-01", kmFen: (known.kmFen / 100).toFixed(2) }),
          EVENING,
        ),
      )
    } else {
      known.grants[which] = (1 + random(30_000)) * 100
      accepted(
        await changeAllowance(
          admin,
          allowanceInput.parse({
            year: 2027,
            payer: `person:${[gao, luo][which].id}`,
            fen: String(known.grants[which] / 100),
          }),
          EVENING,
        ),
      )
    }
    const spent = (leader: number): number =>
      known.km.reduce((sum, km, trip) => sum + (known.payers[trip] === leader ? km * known.kmFen : 0), 0)
    expect(await balances()).toEqual(known.grants.map((fen, leader) => (fen - spent(leader)) / 100))
  }
})

test("the printed accounts tell a return after midnight, the sum of all cars and the day of a forecast", async () => {
  const { admin, vehicle, gao, paper } = await office()
  const night = { day: "2027-03-02", outTime: "14:00", inTime: "01:20", to: "南坪镇", kilometres: 48, extraFen: "20" }
  const trip = pastTripInput.parse({ ...night, vehicleId: vehicle.id, riderIds: [gao.id], payer: "riders" })
  accepted(await enterPastTrip(admin, trip, EVENING))
  const fuel = { vehicleId: vehicle.id, day: DAY, kind: "FUEL", fen: "412.5", litres: 50 }
  accepted(await saveExpense(admin, expenseInput.parse(fuel), EVENING))
  const read = async (list: string) =>
    (await textInFile(await paper({ list, period: "2027-03", format: "pdf" }))).replace(/\s/g, "")
  expect.soft(await read("register")).toContain("14:003月3日01:20")
  expect.soft(await read("costs")).toMatch(/合计14850412\.50(0\.00){4}20\.00432\.50/)
  expect.soft(await read("allowances")).toContain("截至2027年3月9日")
  expect.soft(await read("requests")).toContain("2027年3月用车申请")
})

test("waiting is paid by the recorded times, and by the plan where those cannot be the trip's", async () => {
  const { admin, gao, dispatch, record } = await office()
  accepted(await savePrice(admin, priceInput.parse({ validFrom: "2027-02-01", kmFen: "1.5", waitFen: "12" }), EVENING))
  const tripId = await dispatch(at("08:00"), { ...gao, waitsUntil: at("15:40") })
  const paid = async (times: object) => {
    accepted(await record(tripId, { outKm: "1000", inKm: "1048", reason: "核对", ...times }, at("09:00", "2027-03-10")))
    return sharesPaid(await sheetOf(db(), tripId))[0].fen / 100
  }
  // 48 km cost 72 yuan and take 80 minutes.
  expect(await paid({})).toBe(72 + 7 * 12)
  expect(await paid({ inAt: `${DAY}T12:20` })).toBe(72 + 3 * 12)
  expect(await paid({ inAt: `${DAY}T17:20` })).toBe(72 + 8 * 12)
  expect(await paid({ inAt: `${DAY}T09:10` })).toBe(72)
  expect(await paid({ inAt: `${DAY}T08:01` })).toBe(72 + 7 * 12)
  expect(await paid({ inAt: "2027-03-10T08:00" })).toBe(72 + 7 * 12)
})

test.each(["pdf", "xlsx"])("the register as %s has only the times that were recorded", async (format) => {
  const { gao, luo, dispatch, record, paper } = await office()
  accepted(await record(await dispatch(at("09:00"), gao), { outKm: "1000", outAt: `${DAY}T09:05` }))
  await dispatch(at("14:00"), luo)
  const text = await textInFile(await paper({ list: "register", period: "2027-03", format }))
  expect(text.replace(/印制于.*/g, "").match(/\d\d:\d\d/g)).toEqual(["09:05"])
})

test("a trip entered afterwards is usually paid by its riders who have an allowance, and else by the office", async () => {
  const { admin, vehicle, gao } = await office()
  const pei = await db().person.create({ data: { name: "裴建章", keptFor: "" } })
  const payersOf = async (outTime: string, riderIds: string[]) => {
    const trip = { day: DAY, outTime, to: "南坪镇", kilometres: 48, vehicleId: vehicle.id, riderIds, payer: "usual" }
    const { tripId } = accepted(await enterPastTrip(admin, pastTripInput.parse(trip), EVENING))
    expect(await db().carRider.count({ where: { request: { stops: { some: { tripId } } } } })).toBe(riderIds.length)
    return (await db().carEntry.findMany({ where: { tripId } })).map(({ personId, fen }) => [personId, Math.abs(fen)])
  }
  expect(await payersOf("09:00", [pei.id, gao.id])).toEqual([[gao.id, 7200]])
  expect(await payersOf("14:00", [pei.id])).toEqual([[null, 7200]])
})

test.each([
  ["on time", at("08:30"), at("16:50"), "08:3016:50"],
  ["back after midnight", at("08:00"), at("00:20", "2027-03-10"), "08:003月10日00:20"],
  ["closed the next morning", at("09:00"), at("08:10", "2027-03-10"), "09:00未记录"],
  ["closed weeks later", at("08:05"), at("08:40", "2027-04-01"), "08:05未记录"],
  ["begun on the way back", at("15:00"), at("16:20"), "未记录16:20"],
  ["entered in the evening", at("21:00"), at("21:01"), "未记录未记录"],
])("a late tap gives no time: a trip that is %s", async (_, out, back, printed) => {
  const { admin, vehicle, gao, dispatch, record, paper } = await office()
  accepted(await savePrice(admin, priceInput.parse({ validFrom: "2027-02-01", kmFen: "1.5", waitFen: "12" }), EVENING))
  const tripId = await dispatch(at("08:00"), { ...gao, waitsUntil: at("15:40") })
  const driver = { id: vehicle.driver.id, name: "吴一凡", linkId: "link" }
  accepted(await takeDriverEntry(driver, { nonce: "a", at: out, deed: { kind: "out", tripId, km: 1000 } }, out))
  const deed = { kind: "in", tripId, km: 1048, extraFen: 0 } as const
  accepted(await takeDriverEntry(driver, { nonce: "b", at: back, deed }, back))
  const read = async (format = "pdf") =>
    (await textInFile(await paper({ list: "register", period: "2027-03", format }))).replace(/\s/g, "")
  expect(await read()).toContain(`${printed}1000`)
  expect((await read("xlsx")).match(/\d\d:\d\d|2027-04/g)).toEqual(printed.match(/\d\d:\d\d/g))
  expect(sharesPaid(await sheetOf(db(), tripId))[0].fen / 100).toBe(72 + 7 * 12)
  const times = { outAt: `${DAY}T08:10`, inAt: `${DAY}T16:00` }
  accepted(await record(tripId, { outKm: "1000", inKm: "1048", reason: "核对", ...times }))
  expect(await read()).toContain("08:1016:001000")
})

test("a statement names the month's trips without mileage, in its summary and on the page of their payer", async () => {
  const { gao, luo, dispatch, record, paper } = await office()
  const tripId = await dispatch(at("09:00"), gao)
  await dispatch(at("09:00", "2027-03-10"), luo)
  const { ticket } = await sheetOf(db(), tripId)
  const notes = async (input: object) =>
    (await textInFile(await paper({ list: "statement", period: "2027-03", format: "pdf", ...input })))
      .replace(/\s/g, "")
      .match(/尚未登记里程[^。]*。/g)
  const note = `尚未登记里程，费用未计入：${ticket}（3月9日）。`
  expect(await notes({})).toEqual([note, note])
  expect(await notes({ format: "xlsx" })).toEqual([note])
  expect(await notes({ payer: `person:${luo.id}` })).toBeNull()
  expect(await notes({ period: "2027-02" })).toBeNull()
  accepted(await record(tripId, { outKm: "1000" }))
  expect(await notes({ payer: `person:${gao.id}` })).toEqual([note])
  accepted(await record(tripId, { outKm: "1000", inKm: "1048" }))
  expect(await notes({})).toBeNull()
})

test("readings follow each other as the trips were driven, not as they were planned", async () => {
  const { admin, vehicle, gao, dispatch, linkOf } = await office()
  const trips = [await dispatch(at("11:00"), gao), await dispatch(at("08:00"), gao), await dispatch(at("16:00"), gao)]
  accepted(await setDriverLink(admin, { personId: vehicle.driver.personId, wanted: true }, EVENING))
  const driver = await driverOfLink(await linkOf(vehicle.driver.personId))
  const proposed: (number | null)[] = []
  for (const [nth, tripId] of trips.entries()) {
    const out = at(`${10 + nth}:00`)
    const back = at(`${10 + nth}:50`)
    const km = 1000 + nth * 48
    proposed.push((await driverView(driver, out)).trips.find(({ id }) => id === tripId).lastKm)
    accepted(await takeDriverEntry(driver, { nonce: `out${nth}`, at: out, deed: { kind: "out", tripId, km } }, out))
    const deed = { kind: "in", tripId, km: km + 48, extraFen: 0 } as const
    accepted(await takeDriverEntry(driver, { nonce: `in${nth}`, at: back, deed }, back))
  }
  expect.soft(proposed).toEqual([null, 1048, 1096])
  for (const tripId of trips) expect((await sheetOf(db(), tripId)).doubts).toEqual([])
})
