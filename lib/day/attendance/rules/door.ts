import { keyMatcher } from "@/lib/core/names/rules/search"
import type { DeviceCard, DoorIndex, DoorWay, LogEntry, Roll, RollPerson } from "../schema/register"
import { codeDigest } from "./codes"
import type { Movements } from "./fold"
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

/** Milliseconds before its start from which people arrive for a meeting. Earlier scans are a rehearsal, or a mistake. */
export const EARLIEST_ARRIVAL = 3 * 3_600_000

export const isRehearsalEntry = ({ startsAt }: Roll, { at }: LogEntry): boolean => at < startsAt - EARLIEST_ARRIVAL

/** The meeting that a door turns to when this one is closed: the first that begins later and is not over. */
export const meetingAfter = ({ meetings }: DeviceCard, { meetingId, startsAt }: Roll, now: number) =>
  meetings.find((other) => other.id !== meetingId && other.startsAt > startsAt && other.endsAt > now)

/** Where a door's seat plan opens: in the middle of the first row that is taken below the rostrum, or else on the rostrum. */
export function firstSeatShown({ people, hall }: Pick<Roll, "people" | "hall">): RollPerson["seat"] {
  const seats = people.flatMap(({ seat }) => seat ?? [])
  const below = seats.filter(({ y }) => !hall?.stage || y > hall.stage.y + hall.stage.height)
  const shown = below.length > 0 ? below : seats
  const front = Math.min(...shown.map(({ y }) => y))
  const row = shown.filter(({ y }) => y < front + 0.5).sort((a, b) => a.x - b.x)
  return row[Math.floor(row.length / 2)]
}

export type DoorDoubt =
  | "closed"
  | "revoked"
  | "elsewhere"
  | "notInvited"
  | "onLeave"
  | NonNullable<RollPerson["barred"]>

/** Why staff must decide before somebody is checked in; null when there is no reason. */
export function doubtAbout({ person, moves }: RollLine): DoorDoubt | null {
  if (moves.arrived) return null
  if (!person.expected && !person.mayCome) return person.barred ?? (person.elsewhere ? "elsewhere" : "notInvited")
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

/**
 * An entry with those that say the same again: a way in and the scans that repeated it, or a way out and its repetitions.
 * Taking back only one of them would change nothing.
 */
export function repeatsOf({ steps }: Movements, nonce: string): LogEntry[] {
  const runs: LogEntry[][] = []
  for (const { entry, meaning } of steps) {
    const run = runs.at(-1)
    if ((meaning === "again" || meaning === "stray") && run?.[0]?.kind === entry.kind) run.push(entry)
    else if (["in", "back", "out", "stray"].includes(meaning)) runs.push([entry])
  }
  return runs.find((run) => run.some((entry) => entry.nonce === nonce)) ?? []
}

/** True when somebody's way in was taken back, and another one from before that still has them inside. */
export function isStillIn({ steps, arrived, left }: Movements, nonce: string): boolean {
  const undone = steps.find(({ entry }) => entry.nonce === nonce)?.entry
  const undoing = steps.find(({ entry }) => entry.voids === nonce)?.entry
  const inside = steps.findLast(({ meaning }) => meaning === "in" || meaning === "back")?.entry
  return undone?.kind === "IN" && arrived !== null && left === null && (inside?.at ?? 0) <= (undoing?.at ?? -1)
}
