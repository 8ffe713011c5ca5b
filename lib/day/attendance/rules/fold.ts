import { groupedBy } from "@/lib/kernel/grouped"
import type { CallKind, DayStanding, LogEntry, MeetingTimes, RollPerson } from "../schema/register"

/** What the entries of one person come to. */
export type Movements = {
  /** The first way in. */
  readonly arrived: LogEntry | null
  /** The way out after which they have not come back. */
  readonly left: LogEntry | null
  readonly call: CallKind | null
  /** Their entries in the order of time, each with what it meant. */
  readonly steps: readonly { readonly entry: LogEntry; readonly meaning: EntryMeaning }[]
}
/** `again`: a scan that changed nothing. `stray`: a way out of somebody who was not in. `afterEnd`: a scan after 散会. */
type EntryMeaning = "in" | "out" | "back" | "again" | "stray" | "afterEnd" | "voided" | "VOID" | "MISUSE" | CallKind

export const NO_MOVEMENTS: Movements = { arrived: null, left: null, call: null, steps: [] }

const byTime = (a: LogEntry, b: LogEntry): number => a.at - b.at || (a.nonce < b.nonce ? -1 : 1)
export const takesBack = ({ kind }: Pick<LogEntry, "kind">): boolean => kind === "VOID" || kind === "MISUSE"

/** Ticks on the seat plan or a list say that somebody is there, not when they came. */
const isTick = ({ way }: LogEntry): boolean => way === "seat" || way === "list"
/** The office's own entries and ticks are often made afterwards, and count whatever their time. */
const isScan = (entry: LogEntry): boolean => !isTick(entry) && entry.way !== "paper" && entry.way !== "correction"

function movementsOf(entries: LogEntry[], endedAt: number | null): Movements {
  const voided = new Set(entries.filter(takesBack).map((entry) => entry.voids))
  let arrived: LogEntry | null = null
  let left: LogEntry | null = null
  let call: CallKind | null = null
  const take = (entry: LogEntry): EntryMeaning => {
    if (entry.kind === "VOID" || entry.kind === "MISUSE") return entry.kind
    if (voided.has(entry.nonce)) return "voided"
    if (entry.kind === "IN") {
      if (endedAt !== null && entry.at > endedAt && isScan(entry)) return "afterEnd"
      const meaning = left ? "back" : arrived ? "again" : "in"
      arrived ??= entry
      left = null
      return meaning
    }
    if (entry.kind === "OUT") {
      if (!arrived || left) return "stray"
      left = entry
      return "out"
    }
    call = entry.kind
    return call
  }
  const steps = entries.sort(byTime).map((entry) => ({ entry, meaning: take(entry) }))
  return { arrived, left, call, steps }
}

/**
 * Replays a log: the movements of everybody who has an entry, by participation id. Neither the order of the entries nor
 * their repetition matters, so devices and the server agree once they have the same ones. A scan never toggles, and one
 * that was made after `endedAt` brings nobody in.
 */
export function replay(entries: readonly LogEntry[], endedAt: number | null = null): Map<string, Movements> {
  const once = new Map(entries.map((entry) => [entry.nonce, entry]))
  const byPerson = groupedBy(once.values(), (entry) => entry.participationId)
  return new Map([...byPerson].map(([id, own]) => [id, movementsOf(own, endedAt)]))
}

/** Whole minutes by which somebody was late; 0 within the grace. A tick makes nobody late. */
export function minutesLate({ arrived }: Movements, { startsAt, lateMinutes }: MeetingTimes): number {
  if (!arrived || isTick(arrived)) return 0
  const minutes = Math.floor((arrived.at - startsAt) / 60_000)
  return minutes > lateMinutes ? minutes : 0
}

/** Where somebody stands. Whoever comes although on leave is present; leaving after the end is not leaving early. */
export function dayStanding(away: RollPerson["away"], moves: Movements, times: MeetingTimes): DayStanding {
  const { endedAt, counted } = times
  if (!moves.arrived) {
    if (away) return away === "onLeave" ? "excused" : "represented"
    return counted || endedAt !== null ? "absent" : "awaited"
  }
  if (moves.left && endedAt === null) return "out"
  if (moves.left && endedAt !== null && moves.left.at < endedAt) return "leftEarly"
  return minutesLate(moves, times) > 0 ? "late" : "present"
}
