import { driverOfLink } from "@/lib/cars/car-accounts/queries/links"
import { sheetsOf } from "@/lib/cars/car-accounts/queries/sheets"
import { tripSeen } from "@/lib/cars/car-accounts/rules/sheet"
import { driverDeed } from "@/lib/cars/car-accounts/schema/driver"
import { takeDriverEntry } from "@/lib/cars/car-accounts/store/driver"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { must } from "@/lib/cli/demo/must"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { teamDeed } from "@/lib/veterans/schema/round"
import { takeDeed } from "@/lib/veterans/store/phone"
import { personIdOf, standingTokenOf } from "./make-directory"
import type { SmallSession } from "./make-plan"
import { act } from "./visitor"

const placeIdOf = async (name: string): Promise<string> => (await db().place.findFirstOrThrow({ where: { name } })).id

/** One car with its driver, its prices and a trip that is dispatched for the day of the first plenary. */
export async function makeCars({ admin }: SmallSession) {
  await act("savePlace", { name: "县人大机关" })
  const baseId = await placeIdOf("县人大机关")
  await act("saveCarRule", { baseId })
  await act("savePlace", { name: "南坪镇", minutes: 35, kilometres: 27 })
  await act("saveDriver", { name: "贺志刚" })
  const { id: driverId, personId } = await db().driver.findFirstOrThrow()
  await act("saveVehicle", { name: "1号车", plate: "浙A·30001", seats: 4, odometerKm: 46_000, driverId })
  const { id: vehicleId } = await db().vehicle.findFirstOrThrow()
  await act("saveCarPrice", { validFrom: "2026-01-01", kmFen: "1.5" })
  await act("saveCarExpense", { vehicleId, day: "2026-12-18", kind: "FUEL", fen: "300" })
  const riderId = await personIdOf("何建军")
  const riderIds = [riderId]
  await act("grantAllowances", { year: 2027, personIds: riderIds, fen: "12000" })
  const journey = { fromId: baseId, toId: await placeIdOf("南坪镇"), shape: "ONE_WAY", riderIds }
  for (const [time, purpose] of [
    ["07:00", "送会议材料"],
    ["15:00", "走访代表"],
  ])
    await act("submitCarRequest", { ...journey, day: "2027-01-13", time, purpose, essential: time === "07:00" })
  const requestIds = (await db().carRequest.findMany()).map(({ id }) => id)
  must("dispatch", await inTransaction((tx) => dispatchRequests(tx, admin, requestIds, clock.now())))
  const typed = { toId: "", toName: "青石水库", day: "2027-01-27", time: "09:00", purpose: "实地调研" }
  await act("submitCarRequest", { ...journey, ...typed })
  await act("driverLink", { personId, wanted: true })
  const { id: tripId } = await db().trip.findFirstOrThrow({ orderBy: { startsAt: "asc" } })
  return { tripId, riderId, driverLink: await standingTokenOf({ personId }) }
}

/** The driver's phone reports the morning's trip with a stop and a delay, and the office corrects a reading. */
export async function makeReadings({ tripId, driverLink }: Awaited<ReturnType<typeof makeCars>>): Promise<void> {
  const driver = must("driver", (await driverOfLink(await standingLinkByToken(driverLink))) ?? undefined)
  const { requestId, leg } = await db().tripStop.findFirstOrThrow({ where: { tripId, kind: "PICK_UP" } })
  for (const [kind, details, time] of [
    ["out", { km: 46_000 }, "07:00"],
    ["tick", { requestId, leg, boards: true }, "07:02"],
    ["delay", { note: "道路施工", minutes: 10 }, "07:20"],
    ["in", { km: 46_054, extraFen: 0 }, "08:10"],
  ] as const) {
    const deed = driverDeed.parse({ kind, tripId, ...details })
    const entry = { nonce: `reading-${kind}`, at: new Date(`2027-01-13T${time}+08:00`), deed }
    must("reading", await takeDriverEntry(driver, entry, clock.now()))
  }
  const seen = tripSeen(must("trip", (await sheetsOf(db(), { id: tripId }))[0]))
  await act("recordTrip", { tripId, seen, outKm: "46000", inKm: "46055", reason: "抄表有误" })
}

/** Two veterans, of whom one has died, and a round whose team has reported a wish from its phone. */
export async function makeVeterans({ admin }: SmallSession) {
  await act("setUpRoll", { bodyId: "", keeperIds: [admin.id] })
  await act("healthReaders", { userIds: [admin.id] })
  const care = { retirement: "honoured", benefits: "副县级待遇", wheelchair: true, escort: true, doorMinutes: 12 }
  for (const name of ["赵德厚", "鲁连科"]) await act("saveVeteran", { name, sex: "", address: "文昌路2号", ...care })
  const veteranId = await personIdOf("赵德厚")
  await act("saveHealth", { personId: veteranId, text: "高血压", seen: "" })
  await act("recordDeath", { personId: await personIdOf("鲁连科"), day: "2026-12-01" })
  const hours = { fromDay: "2027-01-20", untilDay: "2027-01-22", start: "09:00", end: "17:00", stopMinutes: 20 }
  await act("saveRound", { kind: "festival", scope: "all", repeat: "spring", title: "春节慰问", ...hours })
  const { id: roundId } = await db().round.findFirstOrThrow()
  const personId = await personIdOf("陆翔")
  await act("saveRoundTeam", { roundId, name: "第1组", leaderIds: [personId], byCar: true })
  const { id: teamId } = await db().roundTeam.findFirstOrThrow()
  await act("arrangeRoundStop", { roundId, personId: veteranId, teamId, day: hours.fromDay })
  await act("issueStandingLink", { holder: { personId } })
  const teamLink = await standingTokenOf({ personId })
  const link = must("link", (await standingLinkByToken(teamLink)) ?? undefined)
  const deed = teamDeed.parse({ kind: "wish", personId: veteranId, text: "希望报纸送到家里" })
  must("wish", await takeDeed(link, teamId, { nonce: "wish", at: clock.now(), deed }, clock.now()))
  return { veteranId, roundId, teamId, teamLink }
}
