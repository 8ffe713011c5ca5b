import { vehicleTitle } from "@/lib/cars/cars/rules/vehicle-title"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import { enumerated, listed } from "@/lib/kernel/listed"
import { yuanText } from "@/lib/kernel/money"
import { officialDay } from "@/lib/kernel/official/dates"
import { titleWords } from "@/lib/kernel/official/title"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportBlock, ReportPaper } from "@/lib/session/documents/schema/report"
import { peopleOn, purposeOf } from "../rules/sheet"
import type { SheetRide, TripSheet } from "../schema/register"
import { callsOf, clockOn, stopWords, unnumberedOf, type Wording } from "./slips"
import { approverText } from "./words"

const driverOf = ({ driver }: TripSheet): string => (driver ? `${driver.name} ${driver.phone}`.trim() : "")
const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].filter(Boolean)

type Stops = TripSheet["stops"]

/** A row cannot break across pages, so it has at most so many lines of a route. */
const MOST_LINES = 6

/** The lines of a route, each with its stops. Those who get in, or out, at one door and minute share one, unless they have needs. */
function linesOf(day: string, trip: TripSheet, wording: Wording): { text: string; stops: Stops }[] {
  const shared = groupedBy(trip.stops, (stop) => {
    const { where, needs } = stopWords(trip, stop, wording)
    return [stop.at, where, stop.kind, stop.brokenOff, needs && stop.requestId].join(" ")
  })
  return [...shared.values()].flatMap((stops) =>
    stops.slice(0, 1).map((first) => {
      const together = { ...first, who: enumerated(stops.map(({ who }) => who)) }
      const { where, who, needs } = stopWords(trip, together, wording)
      return {
        stops,
        text: [clockOn(day, fromMinutes(first.at), wording), where, who, needs].filter(Boolean).join(" "),
      }
    }),
  )
}

/** The rows of a trip. Each has the phones of those who first get in on it, and the first has what is said of the whole trip. */
function rowsOf(day: string, trip: TripSheet, driver: string, wording: Wording): (string | number)[][] {
  const { t, locale } = wording
  const { ticket, rides, record } = trip
  const lines = linesOf(day, trip, wording)
  const count = Math.max(1, Math.ceil(lines.length / MOST_LINES))
  const size = Math.ceil(lines.length / count)
  const rowOf = ({ requestId }: SheetRide): number =>
    Math.floor(lines.findIndex(({ stops }) => stops.some((stop) => stop.requestId === requestId)) / size)
  const notes = distinct([
    purposeOf(trip),
    ...rides.map(({ holidayReason }) => holidayReason),
    ...unnumberedOf(trip).map((name) => t("daySheet.contact", { name })),
  ])
  return Array.from({ length: count }, (_, nth) => {
    const once = (value: string | number): string | number => (nth === 0 ? value : "")
    const route = lines.slice(nth * size, (nth + 1) * size).map(({ text }) => text)
    return [
      nth === 0 ? ticket : t("daySheet.continued", { ticket }),
      route.join("\n"),
      once(notes.join("\n")),
      once(peopleOn(trip).count),
      distinct(callsOf({ ...trip, rides: rides.filter((ride) => rowOf(ride) === nth) })).join("\n"),
      driver,
      once(listed(distinct(rides.map((ride) => approverText(t, ride))), locale)),
      once(record?.outKm ?? ""),
      once(record?.inKm ?? ""),
      once(record?.extraFen ? yuanText(record.extraFen, locale) : ""),
      "",
    ]
  })
}

/**
 * One car's trips by time. The driver has a column only where there are several. The head of the table names the car on every page,
 * and the signatures stand above it, so that they never need a page.
 */
function sheetOf(day: string, car: string, trips: readonly TripSheet[], wording: Wording): ReportBlock[] {
  const { t, locale } = wording
  const drivers = distinct(trips.map(driverOf))
  const rows = trips.flatMap((trip) => rowsOf(day, trip, drivers.length > 1 ? (trip.driver?.name ?? "") : "", wording))
  const columns = [
    [t("columns.ticket"), 6.5],
    [t("daySheet.routeOf", { car }), 30],
    [t("columns.purpose"), 9],
    [t("columns.heads"), 3],
    [t("slip.call"), 11],
    [t("columns.driver"), 5],
    [t("slip.approver"), 5],
    [t("columns.outKm"), 5.5, "byHand"],
    [t("columns.inKm"), 5.5, "byHand"],
    [t("columns.extra"), 6, "byHand"],
    [t("daySheet.riderSigns"), 7, "byHand"],
  ] as const
  const lead = t("daySheet.lead", { count: trips.length, drivers: listed(drivers, locale) || "none" })
  const signs = [t("slip.signDispatcher"), t("slip.signDriver")].map((label) => t("daySheet.signs", { label }))
  return [{ kind: "text", text: [lead, ...signs].join("\u3000\u3000") }, reportTable("", columns, rows)]
}

/** 每日出车单: a sheet for each car, with all its trips of the day. */
export function daySheetsPaper(day: string, trips: readonly TripSheet[], wording: Wording): ReportPaper {
  const { t, locale, officeName } = wording
  const title = t("daySheet.title", { day: officialDay(day, locale) })
  const byTime = trips.toSorted((a, b) => a.from - b.from)
  const cars = [...groupedBy(byTime, ({ vehicle }) => vehicleTitle(vehicle))].sort(([a], [b]) =>
    a.localeCompare(b, locale, { numeric: true }),
  )
  const blocks = cars.flatMap(([car, own], at): ReportBlock[] => [
    ...(at === 0 ? [] : [{ kind: "title", words: titleWords(title), subtitle: officeName } as const]),
    { kind: "heading", text: car },
    ...sheetOf(day, car, own, wording),
  ])
  return {
    title,
    subtitle: officeName,
    landscape: true,
    blocks,
  }
}
