import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import type { MeetingState } from "@/lib/core/meeting-state/schema"
import type { DutyRole } from "@/lib/day/duty/schema"
import type { Interval } from "@/lib/kernel/interval"
import type { Zone } from "@/lib/kernel/zoned"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { someId } from "@/lib/session/tasks/schema"
import { CREW_POSTS, MOST_PRESSES, PRESS_KINDS, RUN_PAPERS, SCRIPT_TEMPLATES, type STAGE_NOTES } from "./schema/choices"

const words = (most: number) => z.string().trim().max(most).default("")
const person = someId.default(null)
const minutes = z.int().min(0).max(600)

const stepFields = z.object({
  title: z.string().trim().min(1).max(100),
  /** Null: what the agenda gives its item, less the item's other steps. */
  minutes: minutes.nullable().default(null),
  /** Null: the speaker of its item, or the chair. */
  whoId: person,
  hand: words(60),
  mic: words(60),
  music: words(60),
  slide: words(60),
  lights: words(60),
  /** What the chair says as it begins. Title and script may hold fields: rules/fields.ts. */
  script: words(4000),
  /** What somebody has to do, so many minutes before the step. */
  cues: z
    .array(z.object({ personId: person, text: words(100), before: minutes.default(0) }))
    .max(12)
    .default([]),
})

/** 环节. `item`: the agenda item that it belongs to (`agendaKeys`), or "". */
export const runStep = stepFields.extend({
  id: idInput,
  item: words(320),
  /** What a step without minutes takes however little the agenda leaves it. */
  leastMinutes: minutes.optional(),
})
export type RunStep = z.output<typeof runStep>

export const MOST_STEPS = 300
export const MOST_AWARDS = 500
const crew = z
  .array(z.object({ post: z.enum(CREW_POSTS), personId: person, backupId: person, early: minutes.default(0) }))
  .max(CREW_POSTS.length)
/** What waits for the end and is neither in the schedule nor a bus of lib/logistics/buses: `after` minutes after the planned end. */
const waiting = z.array(z.object({ title: words(40), after: minutes.default(0), personId: person })).max(12)
export const awardLine = z.object({
  recipient: z.string().min(1).max(60),
  award: z.string().min(1).max(60),
  presenter: z.string().max(40),
})
export type AwardLine = z.output<typeof awardLine>

/** A run sheet as it is stored: only add to it, with defaults. People are participation ids. */
export const runContent = z.object({
  /** Null: the first by rank of those who chair the meeting. */
  chairId: person,
  /** What it was written from. Steps for new agenda items are worded in the same way. */
  template: z.enum(SCRIPT_TEMPLATES).optional(),
  steps: z.array(runStep).max(MOST_STEPS),
  crew: crew.default([]),
  waiting: waiting.default([]),
  awards: z.array(awardLine).max(MOST_AWARDS).default([]),
  /** A fingerprint of the names on the rostrum when it was last compared. */
  rostrumSeen: words(40),
})
export type RunContent = z.output<typeof runContent>
export const printedMarks = z.partialRecord(z.enum(RUN_PAPERS), z.string().max(40))
export type StoredSheet = RunContent & {
  readonly meetingId: string
  readonly revision: number
  /** The `paperMark` of each paper's newest print. */
  readonly printed: z.output<typeof printedMarks>
}

const ofMeeting = z.object({ eventId: idInput, meetingId: idInput })
const ofSheet = ofMeeting.extend({ revision: z.int32() })

/** `revision`: of the sheet whose steps are replaced; null when there is none. */
export const draftSheetInput = ofMeeting.extend({ template: z.enum(SCRIPT_TEMPLATES), revision: z.int32().nullable() })
export const editSheetInput = z.discriminatedUnion("edit", [
  /** `afterId`: the step that it follows, "" for none. */
  ofSheet.extend({
    edit: z.literal("step"),
    stepId: idInput.nullable(),
    afterId: z.string().max(64),
    step: stepFields,
    remove: z.boolean().default(false),
  }),
  ofSheet.extend({ edit: z.literal("people"), chairId: person, crew }),
  ofSheet.extend({ edit: z.literal("waiting"), waiting }),
  ofSheet.extend({ edit: z.literal("awards"), lines: z.string().max(40_000) }),
  ofSheet.extend({ edit: z.literal("follow") }),
])
export type SheetEdit = z.output<typeof editSheetInput>

/** `stepId`: the step that was current on the screen, or for `adjust` the one to change. `at`: milliseconds by the server's clock. */
export const runPress = z.object({
  nonce: z.string().min(8).max(40),
  kind: z.enum(PRESS_KINDS),
  stepId: z.string().max(64),
  minutes,
  at: z.int().min(0).max(1e13),
})
/** As a mark, a press that counted. The `stepId` of `next` is then the step that began, "" at the end. */
export type RunPress = z.output<typeof runPress>
export const pressesInput = z.object({ presses: z.array(runPress).min(1).max(MOST_PRESSES) })
export const runPaperInput = z.object({
  eventId: z.string(),
  meetingId: z.string(),
  paper: z.enum(RUN_PAPERS),
  format: reportFormat,
})

/** A step with everything filled in from the plan. `open`: the fields that have no value. */
export type ShownStep = Pick<RunStep, "id" | "title" | "script" | (typeof STAGE_NOTES)[number]> & {
  readonly minutes: number
  readonly who: string
  readonly whoIds: readonly string[]
  readonly open: readonly string[]
  readonly cues: readonly (RunStep["cues"][number] & { readonly name: string })[]
}

/**
 * What depends on the end of a meeting. Instants in minutes: it begins `at`, and is touched by an end after `latest`. Meetings of one
 * kind and time count as one. `people` answer for it.
 */
export type Follower = {
  readonly why: "room" | "travel" | "people" | "waiting" | "booking"
  readonly title: string
  readonly meetingIds: readonly string[]
  readonly at: number
  readonly latest: number
  readonly people: readonly string[]
}

/** All that a phone needs to follow a meeting without the server. `from` and `to` in minutes. */
export type LiveSheet = Interval & {
  readonly title: string
  readonly room: string
  readonly chair: string
  readonly zone: Zone
  readonly unpublished: boolean
  readonly steps: readonly ShownStep[]
  readonly followers: readonly Follower[]
  /** `awaited`: nobody holds this duty, and the person who should has not taken over. */
  readonly crew: readonly {
    readonly post: (typeof CREW_POSTS)[number] | DutyRole
    readonly name: string
    readonly awaited?: boolean
  }[]
}

/** Sheet and marks are left out when the reader has those of this `stamp` and `turn`. */
export type LiveNews = {
  readonly now: number
  readonly stamp: string
  readonly turn: number
  readonly state: MeetingState
  readonly sheet?: LiveSheet
  readonly marks?: readonly RunPress[]
  readonly toCall?: readonly string[]
}

/** The buses that start back together, `after` minutes after the planned end of a meeting. `title`: their names. */
export type WaitingBuses = { readonly title: string; readonly after: number; readonly leaderIds: readonly string[] }
