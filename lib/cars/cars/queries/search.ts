import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayAndTime, dayOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { maySeeTrips } from "../policy"
import { ticketOf, whoOf } from "../rules/rides"
import { vehicleTitle } from "../rules/vehicle-title"
import { carReaderOf } from "./reader"
import { requestsOf } from "./requests"

export const order = 60
/** Requests are found from yesterday up to so many days ahead. */
const DAYS_AHEAD = 14

/** Vehicles by name or plate, requests to come by their riders, and a 派车单 by its number. */
export async function search({ actor, query, locale, best }: SearchQuestion): Promise<SearchHit[]> {
  if (!maySeeTrips(actor)) return []
  const vehicles = await db().vehicle.findMany({ select: { id: true, name: true, plate: true } })
  if (vehicles.length === 0) return []
  const t = wordsFor(locale, "cars")
  const { zone } = await officeSettingsOf()
  const now = toMinutes(clock.now())
  const at = { gt: fromMinutes(now - DAY), lt: fromMinutes(now + DAYS_AHEAD * DAY) }
  const { hidesRiders } = await carReaderOf(actor)
  const requests = (await requestsOf(db(), { at, state: { not: "CANCELLED" } })).filter(
    (request) => !hidesRiders(request),
  )
  const [, year, number] = /^(\d{4})-(\d{3,6})$/.exec(query.trim()) ?? []
  const trips = year ? await db().trip.findMany({ where: { year: Number(year), number: Number(number) } }) : []
  const onDay = (instant: Date) => ({
    aside: `${t("title")} · ${dayAndTime(instant, zone, locale)}`,
    href: `/cars?day=${dayOf(instant, zone)}`,
  })
  return [
    ...trips.map((trip) => ({
      kind: "trip",
      key: trip.id,
      text: t("ticket", { ticket: ticketOf(trip) }),
      ...onDay(trip.startsAt),
    })),
    ...best(vehicles, ({ name, plate }) => `${name} ${plate}`).map(({ id, name, plate }) => {
      return {
        kind: "vehicle",
        key: id,
        text: vehicleTitle({ name, plate }),
        aside: t("tabs.fleet"),
        href: "/cars/fleet",
      }
    }),
    ...best(requests, whoOf, 3).map((request) => {
      return { kind: "carRequest", key: request.id, text: whoOf(request), ...onDay(fromMinutes(request.at)) }
    }),
  ]
}
