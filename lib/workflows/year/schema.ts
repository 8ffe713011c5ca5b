import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import { reportFormat } from "@/lib/session/documents/schema/report"

/** The levels of the tree, from the top. */
export const SPANS = ["year", "quarter", "month", "week", "day"] as const
export type Span = (typeof SPANS)[number]
/** 工作事项, 会议, 议题 of a body's meeting, 大会, 走访. */
export const LINE_KINDS = ["work", "meeting", "topic", "session", "round"] as const
/** `calendar`: the meeting existed before the plan. */
export const LINE_SOURCES = ["law", "rhythm", "calendar", "lastYear", "hand"] as const
type LineSource = (typeof LINE_SOURCES)[number]

export const YEAR_LIMITS = { lines: 500, title: 120, note: 1000, name: 100, intro: 4000, days: 31 } as const
export const FIRST_YEAR = 2000
export const LAST_YEAR = 2099
export const MONTHS_APART = [0, 1, 2, 3, 4, 6, 12] as const

const year = z.int().min(FIRST_YEAR).max(LAST_YEAR)
const text = (most: number) => z.string().trim().max(most).default("")
const clock = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/)
const noticeDays = z.int().min(0).max(90)
const revision = z.int().min(0).max(1e9)

export const lineFields = z.object({
  kind: z.enum(LINE_KINDS),
  span: z.enum(SPANS),
  day: calendarDay,
  days: z.int().min(1).max(YEAR_LIMITS.days).default(1),
  from: clock.default("09:00"),
  to: clock.default("11:00"),
  title: z.string().trim().min(1).max(YEAR_LIMITS.title),
  note: text(YEAR_LIMITS.note),
  unit: text(YEAR_LIMITS.name),
  owner: text(YEAR_LIMITS.name),
  noticeDays: noticeDays.nullable().default(null),
  bodyId: text(64),
})
type LineFields = z.output<typeof lineFields>

/** Its fields are described in prisma/schema/year.prisma. */
export type Line = Readonly<LineFields> & {
  readonly id: string
  readonly year: number
  readonly parentId: string | null
  readonly source: LineSource
  readonly origin: string | null
  readonly madeEventId: string
  readonly madeRoundId: string
  readonly notEventIds: readonly string[]
  readonly doneOn: string
  readonly result: string
  readonly revision: number
}

/** A line that is not in the plan yet. `parentOrigin`: that of its point. */
export type Proposal = LineFields &
  Pick<Line, "source"> & { readonly origin: string; readonly parentOrigin?: string; readonly madeEventId?: string }

export const LINE_STATES = ["planned", "arranged", "done", "overdue", "calledOff"] as const
export type LineState = (typeof LINE_STATES)[number]

/** What a line has become. `title` and `href` are "" where the reader may not see it. */
export type Made = {
  readonly id: string
  readonly what: "event" | "round" | "item"
  readonly title: string
  readonly href: string
  readonly day: string
  readonly state: "arranged" | "done" | "calledOff"
  /** Of a meeting: its notice has gone out. */
  readonly announced?: boolean
  /** Of a meeting or session whose time has passed with no sign that it was held: the meeting that the reader may close to say so. */
  readonly toClose?: string
}

/** A meeting with `items` on its agenda that resemble a topic. They count for nothing until the clerk says so. */
export type Alike = { readonly id: string; readonly title: string; readonly items: readonly string[] }

/** `shownDay`: the day of its meeting where that has moved. `parts`: of a point, how many of its lines there are and are done. */
export type StandingLine = Line & {
  readonly state: LineState
  readonly made: Made | null
  readonly alike: readonly Alike[]
  readonly shownDay: string
  readonly parts: { readonly all: number; readonly done: number }
}

const rhythm = z.object({
  everyMonths: z.coerce.number().refine((months) => MONTHS_APART.some((known) => known === months)),
  firstMonth: z.int().min(1).max(12),
  /** The day of the month. The next working day is taken. */
  date: z.int().min(1).max(28),
  noticeDays,
})
export type Rhythm = z.output<typeof rhythm>
export const rhythmInput = rhythm.extend({ bodyId: idInput })

/** The form of a new line makes up its id and has no revision, so that sending it twice writes one. */
export const lineInput = lineFields.extend({
  year,
  lineId: z.string().regex(/^[\w-]{5,64}$/),
  revision: revision.optional(),
  parentId: text(64),
})
export const oneLineInput = z.object({ lineId: idInput })
/** Without `doneOn` the tick is taken back. */
export const tickInput = oneLineInput.extend({
  doneOn: z.union([z.literal(""), calendarDay]),
  result: text(YEAR_LIMITS.note),
})
/** Whether a topic `counts` as being on the agenda of this meeting. */
export const countTopicInput = oneLineInput.extend({ eventId: idInput, counts: z.boolean() })
/** What is left empty comes from the line, and the supervisor is whoever asks. */
export const followLineInput = oneLineInput.extend({
  unit: text(YEAR_LIMITS.name),
  supervisorId: text(64),
  deadline: text(60),
})
export const adoptInput = z.object({
  year,
  origins: z
    .array(z.string().max(200))
    .max(4 * YEAR_LIMITS.lines)
    .default([]),
})
export const planInput = z.object({
  year,
  revision,
  intro: text(YEAR_LIMITS.intro),
  adoptedOn: z.union([z.literal(""), calendarDay]).default(""),
})

const inYears = calendarDay.refine((day) => year.safeParse(Number(day.slice(0, 4))).success)
/** The period that a page shows: the one of this span around this day. */
export const yearView = z.object({
  span: z.enum(["year", "quarter", "month", "week"]).catch("year"),
  day: inYears.optional().catch(undefined),
})
/** `sheet`: the year on one page. `list`: the lines of a period as a table. */
export const yearPaperInput = yearView.extend({
  paper: z.enum(["sheet", "list"]).default("list"),
  format: reportFormat,
})
