import { plainOptions } from "@/lib/core/imports/rules/doubts"
import { type DayContext, readDay } from "@/lib/core/imports/rules/kinds/day"
import type { AnyRow, ImportRow } from "@/lib/core/imports/rules/row"
import type { CellAt, Kind, ValuesOf } from "@/lib/core/imports/schema/list"
import type { Doubt } from "@/lib/core/imports/schema/preview"
import { type DayInput, dayAfter, openDays, realDay } from "@/lib/kernel/when/days"
import { MOST_NIGHTS, type Nights } from "../../schema"
import { type Arrival, arrivalIn, arrivalOf, isInTheNight } from "../arrival"
import { isNearEvent } from "../needs"
import { nightCount } from "../nights"
import { countIn, remarksOf } from "./cells"
import { periodIn, speaksOfStay, stayWordsIn } from "./stay-words"

/** `seen` is filled while the file is surveyed: its first day with a year and without, and how it writes 3/5/2027. */
export type StayContext = Omit<DayContext, "near"> & {
  readonly event?: { readonly startsOn: string; readonly endsOn: string }
  readonly seen: { full?: string | null; short?: string | null; first?: DayInput["first"] }
}

/** `readings`: two for 3.1, which may have been 3.10. `isText`: the cell is no number, so it has probably lost nothing. */
type StayDay = { readonly readings: readonly Arrival[]; readonly text: string; readonly isText: boolean }

/** Days without a year lie around the event, or else around the file's first day. Days without any month are those of one January. */
const nearOf = ({ event, seen, today }: StayContext): string =>
  event?.startsOn ?? seen.full ?? seen.short ?? `${today.slice(0, 4)}-01-11`

function readStayDay(at: CellAt<StayContext>, near: string): StayDay | undefined {
  const { cell, text, context } = at
  const { first = null } = context.seen
  const written = context.when(cell, "day") ?? context.when(text, "day")
  const days = new Set<string | null | undefined>()
  if (written?.days.length === 1 && written.spans.length === 0 && !written.half)
    for (const zero of /^\d\d?\.\d$/.test(text) ? ["withoutZero", "withZero"] : ["withoutZero"]) {
      const ask = (doubt: Doubt): string | undefined =>
        doubt.code === "lost_zero" ? zero : doubt.code === "date_order" && first ? `${first}First` : at.ask(doubt)
      // The year in a title is often that of the work which the event reviews.
      days.add(readDay({ ...at, ask, above: [], context: { ...context, near } }, { edge: "first" }))
    }
  const readings: Arrival[] = [...days].flatMap((day) => (day ? [{ day, firstNight: day }] : []))
  const worded = readings[0] ?? (written ? arrivalOf(written, near, first) : arrivalIn(text.slice(0, 200), near))
  if (!worded) return at.fail("day_unreadable", { value: text.slice(0, 40) })
  return { readings: readings.length > 0 ? readings : [worded], text, isText: typeof cell === "string" }
}

const readBefore = new WeakMap<StayContext, Map<string, { day: StayDay; doubts: readonly Doubt[] }>>()

/** Most rows have the same few days, so each is read once. Its doubts are put again for every row. */
function readOnce(at: CellAt<StayContext>, near: string): StayDay | undefined {
  const known = readBefore.get(at.context) ?? new Map()
  readBefore.set(at.context, known)
  const key = `${typeof at.cell} ${near} ${at.text}`
  const before: { day: StayDay; doubts: readonly Doubt[] } | undefined = known.get(key)
  for (const doubt of before?.doubts ?? []) at.ask(doubt)
  if (before) return before.day
  const doubts = new Map<string, Doubt>()
  const day = readStayDay({ ...at, ask: (doubt) => at.ask(doubts.set(doubt.key, doubt) && doubt) }, near)
  if (day) known.set(key, { day, doubts: [...doubts.values()] })
  return day
}

const stayDay: Kind<StayDay, StayContext> = {
  holds: "a day, with a time or without",
  read(at) {
    const [arrival] = ((at.earlier.arrives ?? at.earlier.arrivesAt) as StayDay | undefined)?.readings ?? []
    const day = readOnce(at, arrival?.day ?? nearOf(at.context))
    at.show(...(day?.readings.slice(0, 1) ?? []).map((reading) => ({ day: reading.day })))
    return day
  },
  fits: (text) => /\d[-./]\d|\d{5}|[\d一二三四五六七八九十] ?[月日号]/u.test(text.normalize("NFKC")),
  survey(text, { when, seen, today }) {
    for (const { part } of when(text, "day")?.days ?? []) {
      if (part.kind === "full") seen.full ??= realDay(part.year, part.month, part.date)
      if (part.kind === "short") seen.short ??= realDay(Number(today.slice(0, 4)), part.month, part.date)
      const open = part.kind === "open" ? openDays(part) : null
      if (open && !open.month !== !open.date) seen.first ??= open.month ? "month" : "date"
    }
  },
}

/** Beside a day of arrival it moves the first night, if it is in the small hours. By itself it names that day too. */
const arrivalTime: Kind<StayDay, StayContext> = {
  ...stayDay,
  holds: "a time, or the day and time of the arrival",
  read(at) {
    const known = at.earlier.arrives as StayDay | undefined
    if (!known) return stayDay.read(at)
    const clock = at.context.when(at.cell, "clock")
    if (!clock || !isInTheNight(clock)) return known
    return { ...known, readings: known.readings.map(({ day }) => ({ day, firstNight: dayAfter(day, -1) })) }
  },
  fits: () => true,
}

type Stay = { readonly from?: StayDay; readonly to?: StayDay }

const stay: Kind<Stay, StayContext> = {
  holds: "the days of arrival and departure: 1月12日—14日",
  read(at) {
    const isAbove = at.heading === ""
    // The value behind a label ends at its first space, so the whole line is read.
    const words = stayWordsIn((isAbove && at.above.find((line) => line.includes(at.text))) || at.text)
    const value = at.text.slice(0, 40)
    if (!words) return isAbove ? void at.warn("stay_unread", { value }) : at.fail("day_unreadable", { value })
    const dayOf = (text: string | undefined, before?: StayDay): StayDay | undefined =>
      text
        ? readOnce({ ...at, cell: text, text, show: () => undefined }, before?.readings[0]?.day ?? nearOf(at.context))
        : undefined
    const known = (at.earlier.arrives as StayDay | undefined) ?? (at.earlier.stay as Stay | undefined)?.from
    const from = dayOf(words.from, known)
    return { from, to: dayOf(words.to, from ?? known) }
  },
  fits: (text) => stayWordsIn(text) !== null,
  names: (text) => speaksOfStay(text) && stayWordsIn(text) !== null,
}

const nightsCounted: Kind<number> = {
  holds: "a number of nights",
  read: ({ text, fail }) => countIn(text, "[晚夜天宿]") ?? fail("number_unreadable", { value: text.slice(0, 40) }),
}

export const STAY_COLUMNS = {
  arrives: {
    headings:
      "入住|入住日期|到达日期|抵达日期|到店日期|报到日期|抵店|入住日|抵店日期|预计入住日期|计划入住日期|Check-in|Check-in date|Arrival|Arrives|Arrival date",
    kind: stayDay,
  },
  arrivesAt: {
    headings:
      "到达时间|入住时间|抵达时间|到店时间|报到时间|到达|抵达|抵店时间|预计到达时间|预计入住时间|Arrival time|Check-in time",
    kind: arrivalTime,
  },
  leaves: {
    headings:
      "退房|退房日期|离店日期|离开日期|离会日期|返程日期|退房时间|离店时间|离开时间|离会时间|返程时间|离店|离开|退房日|预计退房日期|计划退房日期|预计离店日期|Check-out|Check-out date|Departure|Leaves|Departure date",
    kind: stayDay,
  },
  nights: { headings: "晚数|住宿晚数|住宿天数|入住天数|入住晚数|天数|Nights", kind: nightsCounted },
  stay: {
    headings: "住宿起止日期|住宿起止时间",
    fallback: "住宿时间|住宿日期|住宿期间|起止日期|起止时间",
    kind: stay,
    above: true,
  },
} as const

type Row = ImportRow<ValuesOf<typeof STAY_COLUMNS>>
type Reading = { readonly arrival: Arrival; readonly leavesOn: string }

/** So many nights are a usual stay, so that a text such as 3.1 is taken as it is written. */
const USUAL_NIGHTS = 7

const lengthOf = ({ arrival, leavesOn }: Reading): number => nightCount({ arrivesOn: arrival.firstNight, leavesOn })

/** The one reading of a row's days. Where several are possible, the user says which. */
function chosenOf(row: Row, all: readonly Reading[], { from, to }: Stay, { event }: StayContext): Reading | undefined {
  const [asWritten, other] = all
  if (!other) return asWritten
  let possible = all.filter(
    (each) =>
      lengthOf(each) > 0 &&
      lengthOf(each) <= MOST_NIGHTS &&
      (!event || isNearEvent({ arrivesOn: each.arrival.firstNight, leavesOn: each.leavesOn }, event)),
  )
  const isUsual = asWritten && asWritten === possible[0] && lengthOf(asWritten) <= USUAL_NIGHTS
  for (const [field, cell, dayOf] of [
    ["arrives", from, (each: Reading) => each.arrival.day],
    ["leaves", to, (each: Reading) => each.leavesOn],
  ] as const) {
    if (!cell || new Set(possible.map(dayOf)).size < 2) continue
    const assumes = isUsual && cell.isText
    const answer = row.ask(
      field,
      {
        key: `${assumes ? "short_stay" : "lost_zero"}:${field}`,
        code: assumes ? "short_stay" : "lost_zero",
        data: { value: cell.text },
        options: plainOptions("withoutZero", "withZero"),
        lasting: [],
        ...(assumes && { assumed: "withoutZero" }),
      },
      cell.text,
    )
    if (answer === undefined) return undefined
    possible = possible.filter((each) => dayOf(each) === cell.readings[answer === "withZero" ? 1 : 0]?.day)
  }
  return possible[0] ?? asWritten
}

/** The period that stands above a row without being called a stay. That it is taken for one is stated. */
function periodAbove(row: Row): Stay | undefined {
  const value = row.above.map(periodIn).find(Boolean)
  if (value === undefined) return undefined
  const doubt = { key: `stay_of_title:${value}`, code: "stay_of_title", data: { value }, lasting: [] }
  if (row.ask("stay", { ...doubt, options: plainOptions("yes", "no"), assumed: "yes" }) !== "yes") return undefined
  return row.source.read(row as AnyRow, "stay", `住宿:${value}`, -1) as Stay | undefined
}

/** The days of a row: by its own columns, else by its remarks, else by the stay as a whole. A remark that is not followed is named. */
function stayOf(row: Row): Stay {
  const { arrives, arrivesAt = arrives, leaves, nights, stay: whole } = row.values
  let from = arrivesAt
  let to = leaves
  for (const { text, position } of remarksOf(row).filter((remark) => speaksOfStay(remark.text))) {
    const words = stayWordsIn(text)
    // Any further word may say that it is about somebody else.
    const isFollowed = words?.rest === "" && !(words.from && from) && !(words.to && (to || nights))
    const read = isFollowed ? (row.source.read(row as AnyRow, "stay", text, position) as Stay | undefined) : undefined
    row.note(null, read ? "stay_from_remark" : "stay_unread", "warning", { value: text.slice(0, 40) })
    from ??= read?.from
    to ??= read?.to
  }
  const rest = whole ?? ((from && (to || nights)) || row.isStopped ? undefined : periodAbove(row))
  return { from: from ?? rest?.from, to: to ?? (nights ? undefined : rest?.to) }
}

const givenDay = (day: string): StayDay => ({ readings: [{ day, firstNight: day }], text: day, isText: true })

/** The nights of a row. Undefined when it names none, or is stopped. `usual` gives the day that a remark or a title leaves open. */
export function nightsIn(row: Row, context: StayContext, usual?: Nights): Nights | undefined {
  const { arrives, arrivesAt, nights = 0 } = row.values
  let { from, to: leaves } = stayOf(row)
  if (row.isStopped || (!from && !leaves)) return undefined
  if (usual && !(from && (leaves || nights)) && !(arrives || arrivesAt || row.values.leaves)) {
    row.note(from ? "leaves" : "arrives", "stay_half_assumed", "warning", {
      day: from ? usual.leavesOn : usual.arrivesOn,
    })
    from ??= givenDay(usual.arrivesOn)
    leaves ??= givenDay(usual.leavesOn)
  }
  if (!from || !(leaves || nights)) return row.note(from ? "leaves" : "arrives", "stay_days_missing", "error")
  const all = from.readings.flatMap((arrival) =>
    (leaves?.readings.map(({ day }) => day) ?? [dayAfter(arrival.day, nights)]).map((leavesOn) => ({
      arrival,
      leavesOn,
    })),
  )
  const chosen = chosenOf(row, all, { from, to: leaves }, context)
  if (!chosen) return undefined
  const { arrival, leavesOn } = chosen
  const field = arrivesAt && !arrives ? "arrivesAt" : "arrives"
  row.show(field, [{ day: arrival.day }])
  row.show("leaves", [{ day: leavesOn }])
  if (row.hasColumn("stay") && row.values.stay) row.show("stay", [`${arrival.firstNight} – ${leavesOn}`])
  const days = { from: arrival.day, to: leavesOn }
  if (leavesOn < arrival.day) return row.note("leaves", "stay_ends_first", "error", days)
  if (lengthOf(chosen) === 0) return row.note("leaves", "stay_without_night", "error", days)
  if (lengthOf(chosen) > MOST_NIGHTS)
    return row.note("leaves", "stay_too_long", "error", { ...days, most: MOST_NIGHTS })
  // Some offices count the days, which are one more than the nights.
  if (nights > 0 && ![nights, nights - 1].includes(lengthOf(chosen)) && arrival.firstNight === arrival.day)
    row.note("nights", "stay_nights_differ", "warning", { nights: lengthOf(chosen) })
  if (arrival.firstNight !== arrival.day)
    row.note(field, "night_before", "warning", { day: arrival.day, night: arrival.firstNight })
  return { arrivesOn: arrival.firstNight, leavesOn }
}
