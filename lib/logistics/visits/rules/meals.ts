import { fromMinutes } from "@/lib/kernel/interval"
import { minuteOfDay, type Zone } from "@/lib/kernel/zoned"
import { inForceOn } from "@/lib/logistics/costs/rules/quotas"
import type { ReceptionStandard, Visit, VisitMeal, VisitPerson, VisitStop } from "../schema"

/** A county's standard for guests from outside. It holds until the office enters its own. */
export const SHIPPED_STANDARD: ReceptionStandard = {
  validFrom: "",
  breakfastFen: 5000,
  lunchFen: 9000,
  dinnerFen: 9000,
  fewerHosts: false,
}

export const standardOn = (entered: readonly ReceptionStandard[], day: string): ReceptionStandard =>
  inForceOn(entered, day) ?? SHIPPED_STANDARD

/** 陪餐人数: three for up to ten guests, and above that a third of them. */
export const mostHostsAtTable = (guests: number, { fewerHosts }: Pick<ReceptionStandard, "fewerHosts">): number =>
  fewerHosts && guests <= 5 ? 2 : guests <= 10 ? 3 : Math.floor(guests / 3)

/** The most that a meal which begins then may cost a head. */
export function standardFen(from: number, zone: Zone, standard: ReceptionStandard): number {
  const hour = minuteOfDay(fromMinutes(from), zone) / 60
  return hour < 10 ? standard.breakfastFen : hour < 15 ? standard.lunchFen : standard.dinnerFen
}

export type MealStop = VisitStop & { readonly meal: VisitMeal }
export const mealsAmong = (stops: readonly VisitStop[]): MealStop[] =>
  stops.filter((stop): stop is MealStop => stop.meal !== null)

/** Whom the form of a reception's next meal ticks: at the working meal the first hosts, as many as may sit there, and at any other nobody. */
export const proposedAtTable = (visit: Pick<Visit, "visitors" | "hosts" | "stops" | "standard">): VisitPerson[] =>
  mealsAmong(visit.stops).some(({ meal }) => meal.working)
    ? []
    : visit.hosts.slice(0, mostHostsAtTable(visit.visitors.length, visit.standard))

/** How many eat. The deputies of an inspection are among the attendees, and the guests of a reception are not. */
export const headsAt = ({ kind, visitors }: Pick<Visit, "kind" | "visitors">, { attendees, meal }: MealStop): number =>
  meal.served ?? (kind === "reception" ? visitors.length : 0) + attendees.length + meal.extra

/** The hosts at table: those who are named, or more if more ate than the guests and the staff explain. */
export const hostsAt = (visit: Pick<Visit, "kind" | "visitors">, stop: MealStop): number =>
  Math.max(stop.attendees.length, headsAt(visit, stop) - visit.visitors.length - stop.meal.extra)
