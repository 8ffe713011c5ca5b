import type { Vehicle } from "@/lib/cars/cars/schema/fleet"
import { type DayContext, isDateAlone, monthAbove, pastDay } from "@/lib/core/imports/rules/kinds/day"
import { kilometres, money } from "@/lib/core/imports/rules/kinds/numbers"
import { label, words } from "@/lib/core/imports/rules/kinds/text"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import type { CellAt, Columns, Kind, List, ValuesOf } from "@/lib/core/imports/schema/list"
import { spansOf } from "@/lib/kernel/when/clock"
import { dayAfter, daysOf, type WrittenDay } from "@/lib/kernel/when/days"
import type { DayPart } from "@/lib/kernel/when/tokens"
import { MOST_PRICE_FEN } from "../price"
import { MOST_TRIP_KM } from "../readings"
import {
  DRIVER_HEADINGS,
  driverName,
  FROM_HEADINGS,
  namesIn,
  OF_CARS,
  PLATE_HEADINGS,
  phoneBeside,
  plainKey,
} from "./common"
import { READINGS, tellReadings, tripReading } from "./odometer"

type NamedVehicle = Pick<Vehicle, "id" | "name" | "plate">

/** The vehicles by name and by plate. */
export class VehicleNames {
  readonly #byKey: ReadonlyMap<string, NamedVehicle>

  constructor(vehicles: readonly NamedVehicle[]) {
    const keysOf = ({ name, plate }: NamedVehicle): string[] =>
      [name, plate, name + plate].filter(Boolean).map(plainKey)
    this.#byKey = new Map(vehicles.flatMap((vehicle) => keysOf(vehicle).map((key) => [key, vehicle])))
  }

  named(text: string): NamedVehicle | undefined {
    return this.#byKey.get(plainKey(text.replace(/[（()）]/gu, ""))) ?? this.#byKey.get(plainKey(text))
  }

  /** The only vehicle that a title mentions. 11号车 does not mention 1号车. */
  mentioned(title: string): NamedVehicle | undefined {
    const text = plainKey(title)
    const isIn = (key: string): boolean =>
      key.length > 2 && text.includes(key) && !/\d/.test(text.charAt(text.indexOf(key) - 1) || " ")
    const [only, other] = new Set([...this.#byKey].filter(([key]) => isIn(key)).map(([, vehicle]) => vehicle))
    return this.named(title) ?? (other ? undefined : only)
  }
}

/** `recent.day`: that of the row above, for 6日. */
export type TripContext = DayContext & { readonly vehicles: VehicleNames; readonly recent: { day?: string } }

/** Minutes after midnight, and the days that a cell names beside them. `until`: the end of a part of the day, such as 上午. */
type Times = Readonly<{ from?: number; to?: number; until?: number; firstDay?: string; lastDay?: string }>
/** A row that names only its return begins then. */
export const MORNING = 8 * 60
const HOURS: Readonly<Record<string, readonly [from: number, until: number]>> = {
  morning: [8, 12],
  am: [8, 12],
  pm: [14, 18],
  night: [0, 6],
  noon: [12, 14],
  afternoon: [14, 18],
  evening: [18, 21],
}

function timesIn(at: CellAt<TripContext>, role: "day" | "clock", near: string): Times | undefined {
  const written = at.context.when(at.cell, role)
  const unreadable = (): undefined => at.fail("time_unreadable", { value: at.text.slice(0, 40) })
  const read = written && daysOf(written.days, { near, last: near, first: null })
  if (!written || !read || "problem" in read) return unreadable()
  const days = { firstDay: read.days[0], lastDay: read.days.at(-1) }
  if (written.spans.length === 0 && (written.half || written.allDay)) {
    const [from, until] = HOURS[written.half ?? ""] ?? [8, 18]
    return { ...days, from: from * 60, until: until * 60 }
  }
  if (written.spans.length === 0) return days.firstDay ? days : unreadable()
  // On a trip of several days, 14:00-11:00 ends in the morning of the last.
  const isLong = days.firstDay !== days.lastDay || (at.earlier.day as Times | undefined)?.lastDay !== undefined
  const spans = written.spans.map(({ from, to }) => ({
    from,
    to: to && isLong && to.hour > 6 ? { ...to, next: true } : to,
  }))
  // A text with a leading zero, as the export writes it, is a time of the 24-hour clock.
  const wholeDay = typeof at.cell === "string" && /^0\d:\d\d$/.test(at.text)
  const [span, other] = spansOf(spans, { half: written.half, wholeDay })
  if (!span || other || "problem" in span) return unreadable()
  const part = written.spans[0]?.to?.day
  const end = part && daysOf([{ part, join: null, weekday: null }], { near, last: near, first: null })
  if (end && "problem" in end) return unreadable()
  return { ...days, ...(end && { lastDay: end.days[0] }), from: span.from, to: span.to ?? undefined }
}

/** A date alone has the month of the row above, unless a title names one. */
function withRecentMonth(at: CellAt<TripContext>): CellAt<TripContext> {
  const { day: last } = at.context.recent
  if (!last || at.isTrial || monthAbove(at.above)) return at
  const text = `${last.slice(0, 4)}年${Number(last.slice(5, 7))}月${Number.parseInt(at.text, 10)}日`
  return { ...at, text, cell: text }
}

function partText(part: DayPart): string {
  if (part.kind === "open") return `${part.first}/${part.second}/${part.year}`
  return `${part.kind === "full" ? `${part.year}年` : ""}${part.kind === "date" ? "" : `${part.month}月`}${part.date}日`
}

/** The day on which a trip that began on `first` ends. Days that are only listed must follow each other. */
function lastDayOf(first: string, further: readonly WrittenDay[]): string | undefined {
  const [year = 0, month = 0, date = 0] = first.split("-").map(Number)
  const start = { part: { kind: "full", year, month, date }, join: null, weekday: null } as const
  const read = daysOf([start, ...further], { near: first, last: first, first: "month" })
  return "days" in read && read.days.every((each, at) => each === dayAfter(first, at)) ? read.days.at(-1) : undefined
}

const day: Kind<Times & { readonly day: string }, TripContext> = {
  holds: "a day that has come or a range of days, perhaps with a time",
  read(at) {
    const unreadable = (): undefined => at.fail("day_unreadable", { value: at.text.slice(0, 40) })
    // No month has such a number, so 24-25 are two dates.
    const cell = /^(?:1[3-9]|[23]\d)-\d\d$/.test(at.text) ? `${at.text}日` : at.cell
    const written = isDateAlone(at.text) ? null : at.context.when(cell, "day")
    const [first, ...further] = written?.days ?? []
    const text = first && further.length > 0 ? partText(first.part) : undefined
    const start = text ? { ...at, text, cell: text } : at
    const read = pastDay({ edge: "first" }).read(isDateAlone(start.text) ? withRecentMonth(start) : start)
    if (read === undefined) return undefined
    // A month alone is no day of a trip.
    if (!isDateAlone(at.text) && !first) return unreadable()
    const timed = written?.spans.length || written?.half || written?.allDay ? timesIn(at, "day", read) : undefined
    const last = further.length > 0 ? lastDayOf(read, further) : (timed?.lastDay ?? read)
    if (last === undefined) return unreadable()
    const lastDay = last > read ? last : undefined
    if (lastDay) at.show({ day: read }, { day: lastDay })
    if (!at.isTrial) at.context.recent.day = read
    return { day: read, from: timed?.from, to: timed?.to, until: timed?.until, lastDay }
  },
}

const times = (role: "day" | "clock"): Kind<Times, TripContext> => ({
  holds: role === "day" ? "a day" : "a time or a span, perhaps with its day",
  read: (at) => timesIn(at, role, (at.earlier.day as { day: string } | undefined)?.day ?? at.context.today),
})

const vehicle: Kind<readonly string[], TripContext> = {
  holds: "the name or the plate of a vehicle",
  read({ text, heading, context, show }) {
    const name = heading === "" ? (context.vehicles.mentioned(text)?.name ?? text) : text.slice(0, 60)
    if (name !== text) show(name)
    return [name]
  },
  join: (first, second) => [...new Set([...first, ...second])],
  names: (text, { vehicles }) => vehicles.mentioned(text) !== undefined,
}

/** Under this heading a trip keeps the number behind its driver's name. */
export const DRIVER_PHONE = "司机电话"

const driver: Kind<string> = {
  ...driverName,
  read(at) {
    const phone = phoneBeside(at.text)
    if (phone) at.keep?.(DRIVER_PHONE, phone)
    return driverName.read(at)
  },
}

const riders: Kind<readonly string[]> = {
  holds: "names",
  read: ({ text, fail }) => (text.length > 200 ? fail("too_long", { limit: 200 }) : namesIn(text)),
  fits: (text) => /\p{L}/u.test(text),
  join: (first, second) => [...new Set([...first, ...second])],
}

const amount = money(10 * MOST_PRICE_FEN)
const OTHER_COSTS = /油|充电|电费|维修|修理|保养|洗车|保险|补助|补贴|餐|住宿|罚|停车|过路|过桥|路桥|通行/u

/** Fuel and other costs are no fare, even under 费用. A fare may include them. */
const fare: Kind<number> = {
  ...amount,
  read: (at) =>
    at.isTrial && OTHER_COSTS.test(at.heading.replace(/含.*/u, "")) ? at.fail("unknown_value") : amount.read(at),
}

const TOLLS = "路桥停车|过路停车|过路过桥停车|过路过桥|过桥过路|路桥|桥路|过路|过桥|高速通行|停车|泊车"
  .split("|")
  .flatMap((word) => [`${word}费`, `${word}费用`, word])
  .join("|")

const OUT_AT = "出车时间|出发时间|用车时间|起止时间|时间"

const columns = {
  day: { headings: `日期|用车日期|出车日期|出发日期|行车日期|日|Day|Date|${OUT_AT}`, kind: day, needed: true },
  ticket: { headings: "派车单号|单号|派车单|Slip", kind: label(40) },
  vehicle: {
    headings: `车辆|车辆名称|车辆编号|车号|${PLATE_HEADINGS}|Vehicle|Car`,
    kind: vehicle,
    needed: true,
    several: true,
    above: true,
  },
  driver: { headings: DRIVER_HEADINGS, kind: driver, above: true },
  riders: {
    headings: "乘车人|用车人|用车领导|乘车人员|用车人员|使用人|领导|Riders",
    kind: riders,
    several: true,
    above: true,
  },
  purpose: { headings: "事由|用车事由|出车事由|用途|Purpose", kind: label(100) },
  from: { headings: FROM_HEADINGS, kind: words(60), above: true },
  to: { headings: "目的地|到达地点|去向|前往地点|到达地|地点|终点|To", kind: words(60), needed: true },
  route: { headings: "行程|行车路线|行驶路线|起止地点|起讫地点|路线|Route", kind: words(200) },
  outAt: { headings: `${OUT_AT}|Time out`, kind: times("clock") },
  inDay: { headings: "收车日期|返回日期|回场日期|归队日期|结束日期|Day in", kind: times("day") },
  inAt: { headings: "收车时间|返回时间|回场时间|归队时间|结束时间|Time in", kind: times("clock") },
  outKm: {
    headings: `出车里程|出车公里数|起始里程|起始公里数|出车读数|出车前里程|起码|起里程|起点里程|出发里程|Odometer out|${READINGS}`,
    kind: tripReading,
  },
  inKm: {
    headings: `收车里程|收车公里数|结束里程|终止里程|返回里程|回场里程|结束公里数|收车读数|止码|止里程|终点里程|Odometer in|${READINGS}`,
    kind: tripReading,
  },
  km: {
    headings: "里程|行驶里程|行驶公里数|行驶公里|实际里程|本次里程|往返里程|公里数|公里|Distance|Kilometres",
    kind: { ...kilometres(0, MOST_TRIP_KM), once: true },
  },
  fare: { headings: "车费|用车费用|用车费|租车费|费用|金额|Fare", kind: fare },
  extra: {
    headings: `${TOLLS}|通行费|通行费用|高速费|高速费用|ETC|ETC费|ETC费用|Tolls and parking|Tolls|Parking`,
    kind: money(MOST_PRICE_FEN),
    several: true,
  },
  payer: { headings: "费用承担|承担方|付费方|Payer", kind: words(200) },
  state: { headings: "状态|State", kind: label(200) },
} as const satisfies Columns<TripContext>
type TripColumns = typeof columns
export type TripRow = ImportRow<ValuesOf<TripColumns>>

/** The minutes at which a row's trip begins and ends, and which of them the row does not give. */
export type Clock = Readonly<{
  from: number
  to: number
  lacks: "car_no_time" | "car_no_start" | "car_no_return" | null
}>

/** The day of return, if any cell of the row names it. */
export const lastDayNamed = ({ values: { day: dated, outAt, inAt, inDay } }: TripRow): string | undefined =>
  inAt?.lastDay ?? inDay?.lastDay ?? (outAt?.lastDay === dated?.day ? undefined : outAt?.lastDay) ?? dated?.lastDay

/** A register of finished trips. */
export const TRIPS: List<TripContext, TripColumns> = {
  ...OF_CARS,
  name: "trips",
  columns,
  tell: tellReadings,
  main: "to",
  otherMains: ["route"],
  sheetsDiffer: true,
  derived: "费用分摊|Shares",
  isGone: (text) =>
    /^(?:(?:行程)?已?(?:作废|取消)|待出车|未出车|未成行|行驶中|void|cancelled|planned|under way)(?:$|[，,。；;（(])/i.test(
      text,
    ),
}
