import { mayDispatch } from "@/lib/cars/cars/policy"
import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import type { LinkGuard } from "@/lib/core/contracts/links"
import { type OpenedLink, opensNoun } from "@/lib/core/directory/queries/standing-links"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { mayKeepAccounts } from "../policy"
import { type Allowance, allowanceOf } from "../rules/allowance"
import { driverTripOf } from "../rules/driver"
import { isLateOut } from "../rules/late-taps"
import { DAYS_BACK, type DriverView } from "../schema/driver"
import { carAccountAccessOf } from "./access"
import { daysIn, entriesOf } from "./entries"
import { mileagesOf } from "./readings"
import { sheetsOf } from "./sheets"

/** A link opens a driver's trips and its holder's allowance, which only those who keep the accounts read. */
export const linkGuard: LinkGuard = async (tx, actor) => {
  const rule = await carRuleOf(tx)
  const drivers = { driver: { is: { retired: false } } }
  if (mayKeepAccounts(actor, rule)) return mayDispatch(actor, rule) ? { ownPersons: drivers } : {}
  const withAccount = { carEntries: { some: { kind: "GRANT" } } }
  return { closedPersons: { OR: [drivers, withAccount] }, closedUnits: withAccount }
}

export type LinkedDriver = { readonly id: string; readonly name: string; readonly linkId: string }

/** The driver whose standing link this is. */
export async function driverOfLink(link: OpenedLink | null): Promise<(LinkedDriver & { personId: string }) | null> {
  if (!link?.personId) return null
  const driver = await db().driver.findFirst({ where: { personId: link.personId, retired: false } })
  return driver && opensNoun(link, "car-accounts")
    ? { id: driver.id, name: link.name, linkId: link.id, personId: link.personId }
    : null
}

/** All that a driver's phone shows. */
export async function driverView({ id: driverId, name }: LinkedDriver, now: Date): Promise<DriverView> {
  const near = { endsAt: { gte: fromMinutes(toMinutes(now) - DAYS_BACK * DAY) } }
  const trips = await sheetsOf(db(), { driverId, number: { not: null }, OR: [near, { state: "UNDER_WAY" }] })
  const mileages = await mileagesOf(db())
  // A trip that would leave now follows all that have left, whenever it was planned.
  const shown = trips.map((trip) =>
    trip.state === "PLANNED" && !isLateOut(trip, now)
      ? { ...trip, lastKm: mileages.get(trip.vehicle.id) ?? null }
      : trip,
  )
  return { name, zone: (await officeSettingsOf()).zone, trips: shown.map(driverTripOf) }
}

/** The allowance of a link's holder in the year of `month`, by default in this one. */
export async function allowanceOfLink(
  link: OpenedLink,
  now: Date,
  month?: string,
): Promise<{ allowance: Allowance; today: string } | null> {
  const today = dayOf(now, (await officeSettingsOf()).zone)
  const year = Number((month ?? today).slice(0, 4))
  const holder = link.personId ? { personId: link.personId } : { unit: { name: link.name } }
  const allowance = allowanceOf(await entriesOf(db(), { ...holder, day: daysIn(year) }), year, today)
  return allowance && opensNoun(link, "car-accounts") ? { allowance, today } : null
}

/** The drivers, for the page of their links. Null for all but the dispatcher. */
export async function driversToLink(actor: Actor, now: Date): Promise<{ personId: string; name: string }[] | null> {
  if (!(await carAccountAccessOf(actor, now))?.mayRecord) return null
  const drivers = await db().driver.findMany({
    where: { retired: false },
    include: { person: { select: { name: true } } },
    orderBy: { id: "asc" },
  })
  return drivers.map(({ personId, person }) => ({ personId, name: person.name }))
}
