import { z } from "zod"

/** What a record counts, in the order of its columns. Each line is one of them. `motion` and `suggestion` are those that the deputy leads. */
export const FIGURES = [
  "meeting",
  "leave",
  "absent",
  "speech",
  "inspection",
  "motion",
  "suggestion",
  "cosigned",
  "training",
  "voters",
  "report",
  "group",
  "honour",
  "other",
] as const
export type Figure = (typeof FIGURES)[number]

/** What can be entered. The last three are for what took place outside this product. */
export const ENTRY_KINDS = [
  "training",
  "voters",
  "report",
  "group",
  "honour",
  "other",
  "meeting",
  "speech",
  "inspection",
] as const satisfies readonly Figure[]

/** 待确认, 已确认, 已退回. Only a confirmed entry is part of the record. */
export const ENTRY_STATES = ["reported", "confirmed", "returned"] as const
export const CORRECTION_STATES = ["open", "corrected", "declined"] as const

/** `waiting`: entries and requests of one deputy that the office has not dealt with. */
export const RECORD_LIMITS = { title: 100, note: 1000, about: 600, waiting: 50, deputies: 3000 } as const

/** DeputyPoints.points: for each figure the points of one line, and the most that it gives or takes in a year. Only add to it. */
export const pointTable = z.partialRecord(
  z.enum(FIGURES),
  z.object({ each: z.number().min(-100).max(100).optional(), most: z.number().min(0).max(1000).optional() }),
)
export type PointTable = z.output<typeof pointTable>

/** Somebody's time as a deputy of one congress. Days are ISO days; "" = since it began, null = still a deputy. */
export type Deputy = {
  readonly personId: string
  readonly name: string
  readonly delegation: string
  readonly unit: string
  readonly post: string
  readonly fromDay: string
  readonly untilDay: string | null
}

export type Entry = {
  readonly id: string
  readonly personId: string
  readonly kind: (typeof ENTRY_KINDS)[number]
  readonly state: (typeof ENTRY_STATES)[number]
  readonly day: string
  readonly title: string
  readonly note: string
  readonly withheld: boolean
  readonly byDeputy: boolean
  readonly decidedBy: string
  readonly reason: string
  readonly revision: number
}

export type Correction = {
  readonly id: string
  readonly year: number
  readonly about: string
  readonly text: string
  readonly state: (typeof CORRECTION_STATES)[number]
  readonly answer: string
  readonly answeredBy: string
}

/** One thing in a deputy's record. */
export type RecordLine = {
  /** The same each time that it is read, and without any text of the line. */
  readonly key: string
  readonly personId: string
  readonly figure: Figure
  readonly day: string
  /** "" where the reader may not know the meeting. */
  readonly title: string
  readonly note: string
  /** What the line says beyond its figure. */
  readonly remark?: "late" | "early" | "motion" | "suggestion"
  /** The published version may give its title. */
  readonly isPublic: boolean
  /** The page of the office from which it is taken, where the reader may open that. */
  readonly path?: string
  readonly entry?: Entry
  /** Why it is struck out, and so not counted. */
  readonly struckFor?: string
}

export const recordPath = (personId: string, year: number, bodyId = ""): string =>
  `/deputy-record/${personId}?year=${year}${bodyId && `&body=${bodyId}`}`
