import { parseArgs } from "node:util"
import type { KindNames } from "@/lib/core/meetings/schema/kinds"
import type { Locale } from "@/lib/kernel/locale"
import { DEFAULT_LOCALE, isLocale } from "@/lib/kernel/locale"
import { instantOf } from "@/lib/kernel/zoned"
import { kindNamesOf } from "../files/kind-names"
import { InputError } from "../input-error"

/** The options of the command. Null: use the rooms, people and zone of the file. */
export type Options = {
  file: string
  rooms: string | null
  roster: string | null
  zone: string | null
  kindNames: KindNames
  json: boolean
  /** Also say what every entry was read as. */
  verbose: boolean
  /** The first and the last day to check ("2027-01-14"); null = all. */
  from: string | null
  to: string | null
  /** The year of days written without one; null = as the file tells. */
  year: number | null
  /** How long meetings without an end last; null = they are left out. */
  minutes: number | null
  /** The values of `--answer`. */
  answers: string[]
  lang: Locale
}

/** `--year 2027`. Throws InputError for anything else. */
export function yearOf(text: string | undefined): number | null {
  if (text !== undefined && !/^20\d{2}$/.test(text)) throw new InputError("option", { problem: `--year ${text}` })
  return text === undefined ? null : Number(text)
}

function minutesOf(text: string | undefined): number | null {
  if (text !== undefined && !(/^\d{1,4}$/.test(text) && Number(text) > 0))
    throw new InputError("option", { problem: `--minutes ${text}` })
  return text === undefined ? null : Number(text)
}

/** Parses the arguments after `conflicts`. Throws InputError for missing, unknown and duplicate ones. */
export function optionsOf(argv: string[]): Options {
  const text = { type: "string" } as const
  const read = () =>
    parseArgs({
      args: argv,
      allowPositionals: true,
      options: {
        schedule: text,
        rooms: text,
        roster: text,
        zone: text,
        kinds: text,
        lang: text,
        json: { type: "boolean" },
        verbose: { type: "boolean" },
        from: text,
        to: text,
        year: text,
        minutes: text,
        answer: { type: "string", multiple: true },
      },
    })
  let given: ReturnType<typeof read>
  try {
    given = read()
  } catch (error) {
    throw new InputError("option", { problem: (error as Error).message })
  }
  const { schedule, rooms, roster, zone, kinds, lang = DEFAULT_LOCALE, from, to, year, minutes } = given.values
  const files = [...given.positionals, ...(schedule === undefined ? [] : [schedule])]
  const [file] = files
  if (!file || files.length > 1) throw new InputError("option", { problem: files.slice(1).join(" ") || "FILE" })
  if (!isLocale(lang)) throw new InputError("option", { problem: `--lang ${lang}` })
  for (const [name, day] of Object.entries({ from, to }))
    if (day !== undefined && !instantOf(day, "00:00", "UTC"))
      throw new InputError("option", { problem: `--${name} ${day}` })
  if (zone !== undefined)
    try {
      new Intl.DateTimeFormat("en", { timeZone: zone })
    } catch {
      throw new InputError("zone", { zone })
    }
  return {
    file,
    rooms: rooms ?? null,
    roster: roster ?? null,
    zone: zone ?? null,
    kindNames: kindNamesOf(kinds),
    json: given.values.json ?? false,
    verbose: given.values.verbose ?? false,
    from: from ?? null,
    to: to ?? null,
    year: yearOf(year),
    minutes: minutesOf(minutes),
    answers: given.values.answer ?? [],
    lang,
  }
}
