import { z } from "zod"
import { nameKey } from "@/lib/core/names/rules/normalise"
import type { Participant } from "@/lib/core/people/schema"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import { InputError } from "../input-error"

/** What tells people of one name apart, besides the name itself. */
const marksOf = ({ groupName, groupShortName, unit, post, sex, id }: Participant): string[] => [
  ...[groupName, groupShortName, unit, post].filter((mark) => mark !== ""),
  ...(sex === null ? [] : [{ MALE: "男", FEMALE: "女" }[sex]]),
  id,
]

/** The shortest way to name this person among others of the same name: "name|delegation", "name|unit" … or the id. */
function wordFor(person: Participant, others: readonly Participant[]): string {
  const rivals = others.filter((other) => other !== person).map(marksOf)
  const marks = marksOf(person)
  const own = marks.find((mark) => !rivals.some((other) => other.includes(mark)))
  return `${person.name}|${own ?? person.id}`
}

/**
 * Finds a person by id or by name. People of one name are told apart by what follows it: "name|delegation",
 * "name|delegation|unit", "name|女" or "name|id". Throws InputError, which names every one of them so.
 */
export function findPerson(word: string, roster: readonly Participant[], file: string): Participant {
  const [name = "", ...marks] = word.split(/[|｜]/).map((part) => part.trim())
  const key = nameKey(name)
  const found = roster.filter(
    (person) =>
      person.id === word ||
      (nameKey(person.name) === key && marks.every((mark) => mark === "" || marksOf(person).includes(mark))),
  )
  const [first] = found
  if (!first) throw new InputError("no_such_person", { file, name: word })
  if (found.length === 1) return first
  const words = found.slice(0, 12).map((person) => wordFor(person, found))
  throw new InputError("same_names", { file, name, count: found.length, words: { list: words } })
}

/** The id of a delegation by its name or short name. Throws InputError. */
export function findGroup(word: string, roster: readonly Participant[], file: string): string {
  const member = roster.find(({ groupId, groupName, groupShortName }) =>
    [groupId, groupName, groupShortName].includes(word),
  )
  if (!member?.groupId) throw new InputError("no_such_group", { file, name: word })
  return member.groupId
}

/** A seat in words: its id, "row-label", "section/row-label", or in parts. */
export const seatWord = z.union([
  z.string().max(120),
  z.object({ section: z.string().max(80).optional(), row: z.string().max(20), label: z.string().max(20) }),
])
export type SeatWord = z.output<typeof seatWord>

/** A seat by its id, as "section/row-label" or "row-label" (the first section), or in parts. Throws InputError. */
export function findSeat(word: SeatWord, geometry: HallGeometry, file: string): Seat {
  const parts = typeof word === "string" ? inParts(word) : word
  const found = geometry.seats.find(
    (seat) =>
      seat.id === word ||
      (seat.rowLabel === parts.row &&
        seat.label === parts.label &&
        (parts.section === undefined ? seat.area === "0" : seat.sectionName === parts.section)),
  )
  if (!found) throw new InputError("no_such_seat", { file, seat: typeof word === "string" ? word : wordOf(word) })
  return found
}

function inParts(word: string): { section?: string | undefined; row: string; label: string } {
  const [, section, row = "", label = ""] = /^(?:(.+)\/)?([^/-]+)-([^/-]+)$/.exec(word) ?? []
  return { section, row, label }
}

const wordOf = ({ section, row, label }: Exclude<SeatWord, string>): string =>
  `${section === undefined ? "" : `${section}/`}${row}-${label}`
