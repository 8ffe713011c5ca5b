import { ABSENT } from "@/lib/core/holds/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { workingDay } from "@/lib/core/office/rules/working-day"
import type { OwnDays } from "@/lib/core/office/schema"
import { leaderIdsOn } from "@/lib/core/rank/queries/leaders"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { officeLocale } from "@/lib/kernel/office-profile"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, instantOf, type Zone } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { placesOf } from "../rules/onward"
import { type CarPlan, type Hold, OUTAGE } from "../schema/trip"
import { fleetOf, travelBetween } from "./fleet"
import { requestsOf } from "./requests"
import { carRuleOf } from "./rule"
import { tripsOf } from "./trips"

export function daySpan(day: string, zone: Zone): Interval {
  const start = (iso: string): number => toMinutes(instantOf(iso, "00:00", zone) ?? new Date(0))
  return { from: start(day), to: start(dayAfter(day, 1)) }
}

export const isHoliday = (day: string, ownDays: OwnDays): boolean => workingDay(day, ownDays).reason === "holiday"

/** The time of vehicles and drivers in the ledger that touches a period. */
export async function holdsIn(tx: Tx, spans: readonly Interval[]): Promise<Hold[]> {
  const OR = spans.map(({ from, to }) => ({ from: { lt: fromMinutes(to) }, to: { gt: fromMinutes(from) } }))
  const rows = await tx.occupancy.findMany({
    where: { subjectKind: { in: ["CAR", "DRIVER"] }, OR },
    select: { subjectId: true, cause: true, causeId: true, title: true, from: true, to: true },
    orderBy: [{ from: "asc" }, { causeId: "asc" }, { subjectId: "asc" }],
  })
  // A driver who is absent from the office is out of service. That is ended among the appointments, so it has no id here.
  const away = await tx.occupancy.findMany({
    where: { subjectKind: "PERSON", role: ABSENT, OR },
    orderBy: { from: "asc" },
  })
  const drivers = away.length === 0 ? [] : await tx.driver.findMany({ select: { id: true, personId: true } })
  for (const { subjectId, from, to } of away) {
    const driver = drivers.find(({ personId }) => personId === subjectId)
    const title = wordsFor(officeLocale(), "cars")("absent")
    if (driver) rows.push({ subjectId: driver.id, cause: OUTAGE, causeId: "", title, from, to })
  }
  return rows.map((row) => ({ ...row, from: toMinutes(row.from), to: toMinutes(row.to) }))
}

/** Trips may begin on the eve of a day, and end in the night after it. */
const MARGIN = DAY / 4

/**
 * The plan of some periods: their requests, every trip that touches them or serves one of those requests, and what else holds the
 * fleet meanwhile. `placeIds`: further places that it has to know. The caller checks the right.
 */
export async function planOf(
  tx: Tx,
  spans: readonly Interval[],
  now: Date,
  placeIds: readonly string[] = [],
): Promise<CarPlan> {
  const { zone, ownDays } = await officeSettingsOf(tx)
  const rule = await carRuleOf(tx)
  const within = spans.map(({ from, to }) => ({ gte: fromMinutes(from), lt: fromMinutes(to) }))
  const asked = await requestsOf(tx, { OR: within.flatMap((span) => [{ at: span }, { backAt: span }]) })
  const waits = asked.filter(({ shape }) => shape === "WAIT").map(({ at, backAt }) => ({ from: at, to: backAt ?? at }))
  const reach = [...spans, ...waits].map(({ from, to }) => ({ from: from - MARGIN, to: to + MARGIN }))
  const trips = await tripsOf(tx, {
    state: { not: "CANCELLED" },
    OR: [
      ...reach.map(({ from, to }) => ({ startsAt: { lt: fromMinutes(to) }, endsAt: { gt: fromMinutes(from) } })),
      { stops: { some: { requestId: { in: asked.map(({ id }) => id) } } } },
    ],
  })
  const known = new Set(asked.map(({ id }) => id))
  const lacking = trips.flatMap(({ stops }) => stops.map(({ requestId }) => requestId)).filter((id) => !known.has(id))
  const requests = [...asked, ...(lacking.length > 0 ? await requestsOf(tx, { id: { in: lacking } }) : [])]
  const used = [
    ...placeIds,
    ...requests.flatMap(placesOf),
    rule.baseId ?? "",
    ...trips.flatMap(({ stops }) => stops.map(({ placeId }) => placeId)),
  ]
  const places = await tx.place.findMany({
    where: { id: { in: used } },
    select: { id: true, name: true, far: true },
    orderBy: { id: "asc" },
  })
  const minutes = [...requests.flatMap(({ at, backAt }) => [at, backAt ?? at]), ...spans.map(({ from }) => from)]
  const days = new Set(minutes.map((minute) => dayOf(fromMinutes(minute), zone)))
  return {
    ...(await fleetOf(tx)),
    zone,
    now: toMinutes(now),
    rule,
    places,
    travel: await travelBetween(
      tx,
      places.map(({ id }) => id),
    ),
    requests,
    trips,
    holds: await holdsIn(tx, [...reach, ...trips]),
    holidays: [...days].filter((day) => isHoliday(day, ownDays)),
    leaderIds: await leaderIdsOn(dayOf(now, zone), tx),
  }
}

/** The plan of one ISO day. */
export async function planOfDay(tx: Tx, day: string, now: Date, placeIds: readonly string[] = []): Promise<CarPlan> {
  return planOf(tx, [daySpan(day, (await officeSettingsOf(tx)).zone)], now, placeIds)
}
