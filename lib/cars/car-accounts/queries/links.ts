import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import { type OpenedLink, standingLinksFor } from "@/lib/core/directory/queries/standing-links"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { type Actor, actorId, THE_PROGRAM } from "@/lib/kernel/actor"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { mayKeepAccounts } from "../policy"
import { type Allowance, allowanceOf } from "../rules/allowance"
import { driverTripOf } from "../rules/driver"
import { DAYS_AHEAD, DAYS_BACK, type DriverView } from "../schema/driver"
import { carAccountAccessOf } from "./access"
import { daysIn, entriesOf } from "./entries"
import { sheetsOf } from "./sheets"

/** Whoever made a link knows its address. So it opens trips and accounts only while its maker may see them. */
async function opensCars(linkId: string): Promise<boolean> {
  const link = await db().standingLink.findUnique({ where: { id: linkId }, select: { createdById: true } })
  if (!link) return false
  if (link.createdById === actorId(THE_PROGRAM)) return true
  const user = await db().user.findUnique({ where: { id: link.createdById } })
  return (
    user !== null &&
    mayKeepAccounts({ kind: "user", id: user.id, name: user.displayName, role: user.role }, await carRuleOf())
  )
}

export type LinkedDriver = { readonly id: string; readonly name: string; readonly linkId: string }

/** The driver whose standing link this is. */
export async function driverOfLink(link: OpenedLink | null): Promise<LinkedDriver | null> {
  if (!link?.personId) return null
  const driver = await db().driver.findFirst({ where: { personId: link.personId, retired: false } })
  return driver && (await opensCars(link.id)) ? { id: driver.id, name: link.name, linkId: link.id } : null
}

/** All that a driver's phone shows. */
export async function driverView({ id: driverId, name }: LinkedDriver, now: Date): Promise<DriverView> {
  const minute = toMinutes(now)
  const near = {
    endsAt: { gte: fromMinutes(minute - DAYS_BACK * DAY) },
    startsAt: { lt: fromMinutes(minute + DAYS_AHEAD * DAY) },
  }
  const trips = await sheetsOf(db(), { driverId, number: { not: null }, OR: [near, { state: "UNDER_WAY" }] })
  return { name, zone: (await officeSettingsOf()).zone, trips: trips.map(driverTripOf) }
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
  return allowance && (await opensCars(link.id)) ? { allowance, today } : null
}

/** `path` is null when the actor may not know it. `opens`: whether the link leads to the driver's page. */
export type DriverLink = Readonly<{
  personId: string
  name: string
  link: { path: string | null; opens: boolean; createdByName: string } | null
}>

/** The drivers with their standing links. Null for all but the dispatcher. */
export async function driverLinksFor(actor: Actor, now: Date): Promise<DriverLink[] | null> {
  if (!(await carAccountAccessOf(actor, now))?.mayRecord) return null
  const drivers = await db().driver.findMany({
    where: { retired: false },
    include: { person: { select: { name: true } } },
    orderBy: { id: "asc" },
  })
  return Promise.all(
    drivers.map(async ({ personId, person }) => {
      const [link] = await standingLinksFor(actor, { personId })
      const known = link && { path: link.path, createdByName: link.createdByName, opens: await opensCars(link.id) }
      return { personId, name: person.name, link: known ?? null }
    }),
  )
}
