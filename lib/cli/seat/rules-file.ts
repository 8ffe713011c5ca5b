import { z } from "zod"
import { type EventSettings, eventSettings } from "@/lib/core/events/schema"
import type { Participant } from "@/lib/core/people/schema"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { Locale } from "@/lib/kernel/locale"
import { type SeatingSettings, type SeatTaken, seatingSettings } from "@/lib/seating/schema"
import { type Constraint, constraint } from "@/lib/seating/schema/constraint"
import { openJson } from "../files/json"
import { findGroup, findPerson, findSeat, seatWord } from "./find"

/** rules.json: all parts may be missing. People, delegations and seats are named in words. */
const rulesFile = z.object({
  customs: eventSettings.partial().default({}),
  settings: seatingSettings.prefault({}),
  constraints: z
    .array(z.looseObject({ kind: z.string().max(40) }))
    .max(500)
    .default([]),
  locked: z
    .array(z.object({ person: z.string().max(100), seat: seatWord }))
    .max(5000)
    .default([]),
})

export type ChosenRules = {
  customs: EventSettings
  settings: SeatingSettings
  /** Null: the usual ones of the meeting. */
  constraints: Constraint[] | null
  locked: SeatTaken[]
}

/** Without a file the usual rules. Throws InputError that names the place, person, delegation or seat which is wrong. */
export function readRules(
  file: string | undefined,
  roster: readonly Participant[],
  geometry: HallGeometry,
  locale: Locale,
): ChosenRules {
  const usual = { customs: eventSettings.parse({}), settings: seatingSettings.parse({}), constraints: null, locked: [] }
  if (file === undefined) return usual
  const json = openJson(file, locale)
  const read = json.read(rulesFile)
  return {
    customs: { ...usual.customs, ...read.customs },
    settings: read.settings,
    constraints: read.constraints.map((written, index) => {
      const value = withIds(written, index, roster, geometry, file)
      return json.read(constraint, { part: { at: ["constraints", index], value } })
    }),
    locked: read.locked.map(({ person, seat }) => ({
      participationId: findPerson(person, roster, file).id,
      seatId: findSeat(seat, geometry, file).id,
    })),
  }
}

/** A constraint with ids in place of the words for people, delegations and seats. */
function withIds(
  words: Record<string, unknown>,
  index: number,
  roster: readonly Participant[],
  geometry: HallGeometry,
  file: string,
): object {
  const people = (list: unknown): unknown => named(list, (word) => findPerson(word, roster, file).id)
  const groups = (list: unknown): unknown => named(list, (word) => findGroup(word, roster, file))
  const inside = (key: string, read: Record<string, (list: unknown) => unknown>): object => {
    const part = words[key]
    if (typeof part !== "object" || part === null) return {}
    const entries = Object.entries(part).map(([name, list]) => [name, read[name]?.(list) ?? list])
    return { [key]: Object.fromEntries(entries) }
  }
  const seats = (list: unknown): unknown => named(list, (word) => findSeat(word, geometry, file).id)
  const own = Object.fromEntries(
    Object.entries({
      people: people(words.people),
      candidates: people(words.candidates),
      groups: groups(words.groups),
    }).filter(([, list]) => list !== undefined),
  )
  return {
    id: `r${index + 1}`,
    ...words,
    ...own,
    ...inside("who", { people, groups }),
    ...inside("where", { seats }),
  }
}

const named = (list: unknown, find: (word: string) => string): unknown =>
  Array.isArray(list) ? list.map((word) => (typeof word === "string" ? find(word) : word)) : undefined
