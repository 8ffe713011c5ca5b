import { type ServedRequest, servedRequests } from "@/lib/cars/cars/queries/requests"
import { isLive } from "@/lib/cars/cars/rules/rides"
import { OWN_ORIGINS } from "@/lib/cars/cars/schema/request"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { fromMinutes } from "@/lib/kernel/interval"
import { enumerated } from "@/lib/kernel/listed"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, minuteOfDay } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { householdOf } from "../rules/roll"
import type { Veteran } from "../schema/veteran"
import { veteransOf } from "./roll"

/** For so many days after a death is entered, nobody calls at the house unless the office says so. */
const QUIET_DAYS = 7

/** A stop of a round, or else a request for a car, with its id. `goesAhead`: what is proposed. */
export type Appointment = {
  readonly id: string
  readonly personIds: readonly string[]
  readonly name: string
  readonly title: string
  readonly day: string
  readonly minute: number | null
  readonly roundId: string | null
  readonly leaderId: string | null
  readonly goesAhead: boolean
}

/** The rides to come of these people that no round and no other record has asked for. */
export async function ownRidesOf(tx: Tx, personIds: readonly string[], now: Date): Promise<ServedRequest[]> {
  const riders = { some: { personId: { in: [...personIds] } } }
  const requests = await servedRequests(tx, { riders, originKind: { in: [...OWN_ORIGINS] }, at: { gt: now } })
  return requests.filter((request) => isLive(request) && request.rides.every(({ state }) => state === "PLANNED"))
}

/** What is still arranged for the others of somebody's household, by day. Callers check the right. */
export async function householdAppointments(tx: Tx, veteran: Veteran, now: Date): Promise<Appointment[]> {
  const { zone } = await officeSettingsOf(tx)
  const today = dayOf(now, zone)
  const names = new Map(householdOf(veteran, await veteransOf(tx), today).map(({ personId, name }) => [personId, name]))
  if (names.size === 0) return []
  const stops = await tx.roundStop.findMany({
    where: { personId: { in: [...names.keys()] }, result: "", day: { gte: today }, round: { closedAt: null } },
    include: { round: { select: { title: true } }, team: { select: { leaderId: true } } },
    orderBy: { id: "asc" },
  })
  const calls = stops.map(({ id, personId, round: { title }, day, minute, roundId, team }) => {
    return { id, personIds: [personId], title, day, minute, roundId, leaderId: team?.leaderId ?? null }
  })
  const rides = (await ownRidesOf(tx, [...names.keys()], now)).map(({ id, riderIds, at, fromName, toName }) => ({
    id,
    personIds: riderIds.filter((personId) => names.has(personId)),
    title: `${fromName} → ${toName}`,
    day: dayOf(fromMinutes(at), zone),
    minute: minuteOfDay(fromMinutes(at), zone),
    roundId: null,
    leaderId: null,
  }))
  return [...calls, ...rides]
    .map((own) => ({
      ...own,
      name: enumerated(own.personIds.flatMap((personId) => names.get(personId) ?? [])),
      goesAhead: own.day > dayAfter(today, QUIET_DAYS),
    }))
    .sort((a, b) => a.day.localeCompare(b.day))
}
