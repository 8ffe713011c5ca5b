import type { Participant } from "@/lib/core/people/schema"
import type { Seat } from "@/lib/core/venues/schema"
import type { LineHead } from "../../schema/change"
import type { Run } from "./best-runs"
import type { SlotMap } from "./slots"
import type { SortedOut } from "./sort-out"
import type { RankedStage } from "./stage-rows"

/** A row of the stage: the people who can move, and the seats of those who cannot. */
export type RostrumRow = {
  /** All seats of the row, including broken ones and those out of use. */
  row: readonly Seat[]
  /** Usable seats from left to right as seen from the hall, including those of people who stay. */
  seats: readonly Seat[]
  /** Seats of locked people and of guests without a precedence. */
  pinned: ReadonlySet<string>
  /** Everybody in the row with a precedence, in that order, including locked people. */
  members: readonly string[]
  /** The locked ones among them: participation id → seat. */
  locked: ReadonlyMap<string, string>
  /** Where the first in precedence sat before the change; null when nobody did. */
  centre: Seat | null
}

/**
 * The people and seats a change can affect in a rostrum row, a delegation's block or the rows of a category. People who
 * do not move (locked, heads in their first row, near an exit, with a companion) and their seats are not included.
 */
export type Line = {
  key: string
  head: LineHead
  /** Slots by run, in list order. The rostrum has one run, from left to right. */
  runs: readonly Run[]
  /** Runs in which every slot must be taken. */
  full: readonly boolean[]
  /** Everybody to be seated here, in the current order of the list, with newcomers at their place. */
  order: readonly string[]
  /** The current seats; newcomers are missing. A seat that is no longer a slot (broken) must be left. */
  at: ReadonlyMap<string, string>
  rostrum: RostrumRow | null
}

/** Participation id → seat, for everybody of the line who gets one. */
export type LinePlacement = ReadonlyMap<string, string>

/** The number of cards that move to another seat. New cards are not counted. */
export const movedCards = (line: Pick<Line, "order" | "at">, placed: LinePlacement): number =>
  line.order.filter((id) => line.at.has(id) && line.at.get(id) !== placed.get(id)).length

/**
 * Empty seats that are not allowed: in front of somebody in a column, between two people in a row, and in runs that
 * must be full.
 */
export function gapsOf(line: Line, placed: LinePlacement): string[] {
  const taken = new Set([...placed.values(), ...(line.rostrum?.pinned ?? [])])
  const row: Run[] | null = line.rostrum && [{ slots: line.rostrum.seats.map((seat) => seat.id), open: "both" }]
  return (row ?? line.runs).flatMap(({ slots, open }, index) => {
    const used = slots.flatMap((seatId, at) => (taken.has(seatId) ? [at] : []))
    const full = row === null && line.full[index] === true
    const from = full || open === "end" ? 0 : (used[0] ?? 0)
    const to = full || (open === "start" && used.length > 0) ? slots.length : (used.at(-1) ?? 0)
    return slots.slice(from, to).filter((seatId) => !taken.has(seatId))
  })
}

/** The data for building lines. `takeSpare` returns each free seat only once. */
export type LineContext = {
  plan: SortedOut
  slots: SlotMap
  person: ReadonlyMap<string, Participant>
  /**
   * People who do not move: locked, heads in front, near an exit, with a companion, with a requirement of their own, or
   * on another delegation's seat.
   */
  stays: ReadonlySet<string>
  precedence: RankedStage
  precedenceBefore: RankedStage
  /** Seats that became empty through the change, by the key of their line. */
  vacated: ReadonlyMap<string, readonly string[]>
  /** The people of each line. */
  members: ReadonlyMap<string, readonly string[]>
  isFree: (seat: Seat) => boolean
  takeSpare: (seatIds: readonly string[]) => void
}
