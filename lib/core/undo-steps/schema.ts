import { z } from "zod"
import type { Worded } from "@/lib/kernel/worded"

/** Where a change was made. Undo takes back the newest change of the page one is looking at. */
export type StepArea = PlanArea | RowArea

/** The parts of an event's plan. Their stores say what a step has changed, and take it back themselves. */
export const PLAN_AREAS = ["meetings", "seating", "people", "tasks", "small-meetings"] as const
export type PlanArea = (typeof PLAN_AREAS)[number]

/** The nouns whose steps are the rows that a transaction has changed (store/keep-step.ts). */
export type RowArea =
  | "people"
  | "directory"
  | "cars"
  | "car-accounts"
  | "veterans"
  | "venues"
  | "units"
  | "lodging"
  | "buses"
  | "meals"
  | "follow-up"
  | "leave"
  | "bookings"
  | "absence-rules"
  | "suggestions"
  | "replies"
  | "placeholders"
  | "seat-history"
  | "task-templates"
  | "shifts"

/** What was done. Texts are messages `history.steps.<code>`. */
const STEP_CODES = [
  "meeting_created",
  "meeting_changed",
  "meeting_moved",
  "meeting_shelved",
  "meeting_cancelled",
  "meeting_restored",
  "meeting_agenda",
  "meeting_deleted",
  "person_seated",
  "people_swapped",
  "people_unseated",
  "people_moved",
  "people_locked",
  "people_unlocked",
  "seats_arranged",
  "seats_copied",
  "seats_cleared",
  "seats_late_change",
  "layout_changed",
  "tables_changed",
  "person_changed",
  "people_changed",
  "people_added",
  "people_removed",
  "tasks_added",
  "tasks_changed",
  "tasks_deleted",
  "rows",
  "other",
] as const

const minute = z.number().nullable().default(null)

/** A change in words, stored as data. Values that its sentence does not need are empty. */
export const stepWords = z.object({
  code: z.enum(STEP_CODES).catch("other"),
  /** With the code "rows": the action of the audit log that names the step. */
  action: z.string().default(""),
  /** The meeting, or the subject of that action. */
  title: z.string().default(""),
  /** The new time, in minutes since the epoch. */
  from: minute,
  to: minute,
  room: z.string().default(""),
  seat: z
    .object({ section: z.string(), row: z.string(), label: z.string(), at: z.enum(["row", "table"]).optional() })
    .nullable()
    .default(null),
  /** Names of fields of a person. */
  fields: z.array(z.string()).default([]),
  /** How many people or meetings. */
  count: z.number().default(1),
  /** Participation ids of those who are named. */
  who: z.array(z.string()).default([]),
})
export type StepWords = z.output<typeof stepWords>

/** A change that can be taken back, or made again. `who`: names. */
export type StepHead = StepWords & {
  id: string
  /** When it was made, in minutes since the epoch. */
  at: number
  /** The words for `action`. */
  act?: Worded
}

/** What a user can take back and make again in one area, what is next first. */
export type Undoable = {
  /** Grows with every change in the area. In a part of the plan it is the draft's revision. */
  revision: number
  zone: string
  undo: readonly StepHead[]
  redo: readonly StepHead[]
}

/** The answer to a change: how it can be taken back. Null when it cannot. */
export type MadeStep = { revision: number; step: StepHead } | null
