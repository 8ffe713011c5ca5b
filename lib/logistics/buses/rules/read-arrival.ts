import type { EventHead } from "@/lib/core/events/schema"
import { clockText, DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { hourOf } from "@/lib/kernel/when/clock"
import { dayAfter } from "@/lib/kernel/when/days"
import { timesIn } from "@/lib/kernel/when/find"
import { dayOf, instantOf, minuteOfDay } from "@/lib/kernel/zoned"
import { arrivalIn } from "@/lib/logistics/lodging/rules/arrival"
import type { ArrivalDoubt, ReceiptArrival } from "../schema/arrival"

type EventDays = Pick<EventHead, "startsOn" | "endsOn" | "zone">

/** A time before this hour is more often a slip for the afternoon than a night train. */
const SMALL_HOURS = 6
/** People arrive at most so many days before the event. */
export const DAYS_AHEAD = 7

/** G1234, K56次, 1461次, CA1501, 3U8888. */
const SERVICE = /(?<![A-Z\d:])(?:[A-Z]{1,2}\d{1,4}|\d[A-Z]\d{3,4}|\d{4}(?=次))(?![\d:点时])次?/i
const STATION = /[\p{Script=Han}]{1,12}?(?:站|机场|码头)(?:[东西南北]广场|T\d)?/u
/** What leads up to the name of a station: 乘高铁到达. */
const LEAD_IN = /^.*(?:抵达|到达|[到抵至在于])|^(?:左右|前后|乘坐?|次)+/u

export const isAtNight = (at: number, zone: string): boolean => minuteOfDay(fromMinutes(at), zone) < SMALL_HOURS * 60

export function isAroundEvent(at: number, { startsOn, endsOn, zone }: EventDays): boolean {
  const day = dayOf(fromMinutes(at), zone)
  return day >= dayAfter(startsOn, -DAYS_AHEAD) && day <= endsOn
}

/** The minute of the day that a text names. Trains run at night, so 02:00 stays what it says. */
function minuteIn(text: string): number | null {
  const times = timesIn(text).flatMap(({ phrase }) => phrase?.from.time ?? [])
  const [time, other] = times.filter(({ clock }) => clock !== null)
  if (!time?.clock || other) return null
  const part = time.part ?? times[0]?.part ?? null
  const hour =
    part === null || part === "opening" || part === "closing" ? time.clock.hour : hourOf(time.clock.hour, part)
  return hour === null ? null : hour * 60 + time.clock.minute
}

function stationIn(text: string): string {
  const rest = timesIn(text).reduce((left, { words }) => left.replace(words, " "), text)
  const names = rest.split(/[\s,;、]/).map((word) => STATION.exec(word.replace(LEAD_IN, "").slice(0, 200))?.[0] ?? "")
  return names.findLast((name) => name !== "" && !/[接出进]站$/.test(name)) ?? ""
}

function doubtOf(day: string | undefined, due: number | null, station: string, event: EventDays): ArrivalDoubt | null {
  if (due === null) return day ? "no_time" : "no_day"
  if (!isAroundEvent(due, event)) return "outside_event"
  if (isAtNight(due, event.zone)) return "night"
  return station === "" ? "no_station" : null
}

/** Reads what a receipt says of an arrival: "1月11日 15:20 G1234 云溪东站". */
export function readArrival(text: string, event: EventDays): Omit<ReceiptArrival, "participationId" | "along"> {
  const plain = text.normalize("NFKC")
  const [service = ""] = SERVICE.exec(plain.replace(/(?<=机场)T\d|(?<=\d)T(?=\d\d:)/g, "")) ?? []
  const rest = service ? plain.replace(service, ",") : plain
  const day = arrivalIn(rest, event.startsOn)?.day
  const minute = minuteIn(rest)
  const instant =
    day && minute !== null
      ? instantOf(dayAfter(day, Math.floor(minute / DAY)), clockText(minute % DAY), event.zone)
      : null
  const due = instant && toMinutes(instant)
  const station = stationIn(rest)
  return {
    text,
    due,
    station,
    service: service.replace("次", "").toUpperCase(),
    doubt: doubtOf(day, due, station, event),
  }
}
