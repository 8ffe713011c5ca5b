import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import type { Problem } from "../schema"

/** How much of the published and current plan is kept: 尽量不动 … 可以大改. */
export const KEEPING = ["much", "normal", "little"] as const
type Keeping = (typeof KEEPING)[number]

/** The settings of an automatic arrangement. Everything else stays as it is. */
export type ArrangeWishes = {
  /** Meetings that may get another place, or their first one. */
  movable: readonly string[]
  /** The allowed ISO days. */
  days: readonly string[]
  /** Working hours in minutes after local midnight. */
  dayFrom: number
  dayTo: number
  rooms: readonly string[]
  keep: Keeping
  /** The wanted break between two meetings in minutes. */
  breakMinutes: number
  /** Keeps the order of the session: preparatory meeting, plenaries, presidium, and debates between their plenaries. */
  keepOrder: boolean
  /** Meetings stay in their venue if another room there is suitable. */
  sameVenue: boolean
  /** Keeps time for meals free. */
  keepMeals: boolean
  /** As early as possible instead of evenly spread. */
  compact: boolean
}

/** The place of a meeting in the published version. */
export type PublishedPlace = { from: number | null; to: number | null; roomId: string | null }

/** A meeting at its proposed place. Minutes since the epoch. */
export type ProposedMove = { meetingId: string; revision: number; roomId: string | null; from: number; to: number }

/** Why a meeting has no possible place, independent of the others. */
export type Stuck =
  | { reason: "no_room_fits"; meetingId: string; expected: number; largest: number; missing: readonly string[] }
  | { reason: "no_free_time"; meetingId: string }
  | { reason: "no_length" | "several_rooms"; meetingId: string }

/** The time grid of a plan: grain i begins at `base + i × grainMinutes` (minutes since the epoch). */
export type PlanGrid = {
  base: number
  grainMinutes: number
  days: readonly { iso: string; from: number; to: number }[]
}

/**
 * A problem created from a plan, with the data to convert its solution back. Lists are parallel to `problem.meetings`.
 */
export type PlanProblem = {
  problem: Problem
  grid: PlanGrid
  meetingIds: readonly string[]
  movable: readonly boolean[]
  roomIds: readonly string[]
  stuck: readonly Stuck[]
}

const minute = z.number().int().min(0).max(100_000_000)

export const applyArrangementInput = z.object({
  eventId: idInput,
  moves: z
    .array(
      z.object({
        meetingId: idInput,
        revision: z.number().int().min(0),
        roomId: idInput.nullable(),
        from: minute,
        to: minute,
      }),
    )
    .min(1)
    .max(2000)
    .refine((moves) => new Set(moves.map((move) => move.meetingId)).size === moves.length),
  /** The lost room, to be closed after its meetings have left it. */
  closure: z
    .object({ roomId: idInput, from: minute, to: minute, title: z.string().trim().min(1).max(100) })
    .refine(({ from, to }) => from < to)
    .optional(),
})
export type ApplyArrangement = z.output<typeof applyArrangementInput>

/** Undoes the last accepted arrangement, if none of its meetings has changed since. */
export const undoArrangementInput = z.object({ eventId: idInput })
export type UndoArrangement = z.output<typeof undoArrangementInput>
