import { keyMatcher } from "@/lib/names/rules/search"
import type { DoorIndex, DoorWay, Roll, RollPerson } from "../schema/register"
import { codeDigest } from "./codes"
import type { RollLine } from "./tally"

/** Whom a code or a card belongs to, as a place in the roll; null when it is not known. */
export function holderOfCode(
  { codes, cards, revoked }: DoorIndex,
  scanned: string,
): { place: number; way: DoorWay; revoked: boolean } | null {
  const digest = codeDigest(scanned)
  const place = codes[digest] ?? cards[digest] ?? revoked[digest]
  return place === undefined ? null : { place, way: digest in cards ? "card" : "code", revoked: digest in revoked }
}

export type DoorDoubt = "revoked" | "elsewhere" | "notInvited" | "onLeave"

/** Why staff must decide before somebody is checked in; null when there is no reason. */
export function doubtAbout({ person, moves }: RollLine): DoorDoubt | null {
  if (moves.arrived) return null
  if (!person.expected) return person.elsewhere ? "elsewhere" : "notInvited"
  return person.away ? "onLeave" : null
}

const SEAT = /^(\D*?)(\d+|[a-z](?=[\s.排-]\d))\s*[排桌\s.-]\s*(\d*)[座号]?$/i

/**
 * Places in the roll of those who match a name, pinyin or its initials, the last four digits of a phone, or a seat
 * (3排2座, 3-2, 3排). Expected people come first.
 */
export function findAtDoor({ people }: Roll, { searchKeys, tails }: DoorIndex, typed: string): number[] {
  const query = typed.normalize("NFKC").trim()
  if (query === "") return []
  const [, section = "", row, label] = SEAT.exec(query) ?? []
  const named = keyMatcher(query)
  const matches = ({ seat }: RollPerson, place: number): boolean => {
    if (row === undefined) return tails[place] === query || named(searchKeys[place] ?? "")
    return (
      seat?.row === row.toUpperCase() && seat.section.includes(section.trim()) && (label === "" || seat.label === label)
    )
  }
  const found = people.flatMap((person, place) => (matches(person, place) ? place : []))
  return found.sort((a, b) => Number(people[b]?.expected) - Number(people[a]?.expected))
}
