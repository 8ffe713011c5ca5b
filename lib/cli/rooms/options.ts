import { parseArgs } from "node:util"
import type { KindNames } from "@/lib/core/meetings/schema/kinds"
import { type Interval, toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { DEFAULT_LOCALE, isLocale } from "@/lib/kernel/locale"
import { DEFAULT_ZONE, instantOf } from "@/lib/kernel/zoned"
import { yearOf } from "../conflicts/options"
import { kindNamesOf } from "../files/kind-names"
import { InputError } from "../input-error"

/** What `rooms free` is asked. Either one time (`slot`), or so many minutes anywhere inside `within`, or the meeting's own time. */
export type Options = {
  schedule: string
  rooms: string
  roster: string | null
  zone: string
  /** Code of the meeting that looks for a room; null = so many people. */
  meeting: string | null
  slot: Interval | null
  within: (Interval & { day: string; minutes: number }) | null
  people: number
  layout: string
  equipment: string[]
  kindNames: KindNames
  /** The year of days written without one; null = as the file tells. */
  year: number | null
  json: boolean
  /** The values of `--answer`. */
  answers: string[]
  lang: Locale
}

const NAMES = ["schedule", "rooms", "roster", "zone", "meeting", "day", "from", "to", "within", "minutes"] as const
const MORE = ["people", "layout", "equipment", "kinds", "lang", "year"] as const
const MOST_PEOPLE = 1_000_000
const LONGEST = 36 * 60

function whole(name: string, text: string | undefined, most: number): number {
  if (text === undefined) return 0
  const number = Number(text)
  if (!/^\d+$/.test(text) || number > most) throw new InputError("option", { problem: `--${name} ${text}` })
  return number
}

function minuteOf(day: string, clock: string, zone: string): number {
  const instant = instantOf(day, clock, zone)
  if (!instant) throw new InputError("time", { value: `${day} ${clock}`.trim() })
  return toMinutes(instant)
}

/** [from, to) on the day; an end of 24:00 is its midnight. Throws InputError when it is none, or ends before it begins. */
function spanOf(day: string, from: string, to: string, zone: string): Interval {
  const span = { from: minuteOf(day, from, zone), to: minuteOf(day, to, zone) }
  if (span.to <= span.from) throw new InputError("ends_first", { from, to })
  return span
}

/** Reads the words after `rooms free`. Throws InputError for what is missing, unknown or does not go together. */
export function optionsOf(argv: string[]): Options {
  const options = Object.fromEntries([...NAMES, ...MORE].map((name) => [name, { type: "string" as const }]))
  let values: Partial<Record<(typeof NAMES)[number] | (typeof MORE)[number] | "json", string | boolean>> & {
    answer?: string[]
  }
  try {
    values = parseArgs({
      args: argv,
      options: { ...options, json: { type: "boolean" as const }, answer: { type: "string", multiple: true } },
    }).values
  } catch (error) {
    throw new InputError("option", { problem: (error as Error).message })
  }
  const option = (name: (typeof NAMES)[number] | (typeof MORE)[number]): string | undefined =>
    values[name] === undefined ? undefined : String(values[name])
  const [schedule, rooms, zone = DEFAULT_ZONE, lang = DEFAULT_LOCALE] = [
    option("schedule"),
    option("rooms"),
    option("zone"),
    option("lang"),
  ]
  if (!schedule || !rooms) throw new InputError("option", { problem: schedule ? "--rooms" : "--schedule" })
  if (!isLocale(lang)) throw new InputError("option", { problem: `--lang ${lang}` })
  try {
    new Intl.DateTimeFormat("en", { timeZone: zone })
  } catch {
    throw new InputError("zone", { zone })
  }
  const day = option("day")
  const from = option("from")
  const to = option("to")
  const meeting = option("meeting")
  const between = option("within")
  const minutes = whole("minutes", option("minutes"), LONGEST)
  if ((between !== undefined || from !== undefined || to !== undefined || !meeting) && !day)
    throw new InputError("option", { problem: "--day" })
  if (between === undefined && (from === undefined) !== (to === undefined))
    throw new InputError("option", { problem: from === undefined ? "--from" : "--to" })
  if (between === undefined && from === undefined && !meeting) throw new InputError("option", { problem: "--from" })
  if (between !== undefined && from !== undefined) throw new InputError("option", { problem: "--within --from" })
  if (between !== undefined && minutes === 0 && !meeting) throw new InputError("option", { problem: "--minutes" })
  const [first = "", last = ""] = (between ?? "").split("-")
  const within =
    between === undefined || !day ? null : { ...spanOf(day, first.trim(), last.trim(), zone), day, minutes }
  return {
    schedule,
    rooms,
    roster: option("roster") ?? null,
    zone,
    meeting: meeting ?? null,
    slot: day && from && to ? spanOf(day, from, to, zone) : null,
    within,
    people: whole("people", option("people"), MOST_PEOPLE),
    layout: option("layout") ?? "",
    equipment: (option("equipment") ?? "")
      .split(/[,，、]/)
      .map((thing) => thing.trim())
      .filter((thing) => thing !== ""),
    kindNames: kindNamesOf(option("kinds")),
    year: yearOf(option("year")),
    json: values.json === true,
    answers: values.answer ?? [],
    lang,
  }
}
