import { z } from "zod"
import type { Role } from "@/lib/kernel/actor"
import { SEVERITY_CHOICES } from "@/lib/kernel/severity"
import { knownZone } from "@/lib/kernel/zones"
import { absenceSettings, attendanceSettings } from "./schema/attendance"
import { limitSettings } from "./schema/limits"
import { noticeSettings } from "./schema/notices"

/** The areas a clerk can be given. Organisers have all of them. */
export const AREAS = [
  "people",
  "venues",
  "meetings",
  "seating",
  "notices",
  "tasks",
  "attendance",
  "materials",
  "logistics",
] as const
export type Area = (typeof AREAS)[number]

/**
 * "event": what the list of events shows. "meeting": one small meeting, whose event the user never meets. "office": the office's
 * own standing container. "visit": a reception or an inspection, whose event the user never meets either.
 */
export const EVENT_KINDS = ["event", "meeting", "office", "visit"] as const
export type EventKind = (typeof EVENT_KINDS)[number]

/** The id of the one event of the kind "office", which holds the office's duty roster, contingency plans and incidents. */
export const OFFICE_ID = "00000000-0000-7000-8000-0000000ff1ce"

/** "congress": an event of a People's Congress or of one of its bodies. rules/assembly.ts says what follows from each type. */
export const EVENT_TYPES = ["ordinary", "congress"] as const
export type EventType = (typeof EVENT_TYPES)[number]

export const EVEN_RULES = ["E1", "E2", "centerFixed"] as const
export const TWO_PERSON_RULES = ["sameAsEven", "firstOnLeft"] as const
export const STROKE_RULES = ["surname", "name", "published"] as const
export const STROKE_TIES = ["structure", "table"] as const

export const mealTime = z
  .object({
    name: z.string().trim().min(1).max(20),
    from: z.number().int().min(0).max(1440),
    to: z.number().int().min(0).max(1440),
    minutes: z.number().int().min(5).max(240),
  })
  .refine((meal) => meal.to - meal.from >= meal.minutes)
export type MealTime = z.output<typeof mealTime>
export const DEFAULT_MEALS: MealTime[] = [
  { name: "午餐", from: 690, to: 870, minutes: 60 },
  { name: "晚餐", from: 1020, to: 1200, minutes: 45 },
]

/** The settings of one event. Customs that differ between places belong here, not in the code. */
export const eventSettings = z.object({
  /** The defaults here are those of stored events that lack a setting. New events start with `initialSettings`. */
  eventType: z.enum(EVENT_TYPES).default("congress"),
  /** Whether a second person must check versions and seating plans before they are published. */
  secondCheck: z.boolean().default(true),
  /** How a rostrum row with an even number of people is ordered. */
  evenRule: z.enum(EVEN_RULES).default("E1"),
  twoPersonRule: z.enum(TWO_PERSON_RULES).default("sameAsEven"),
  /** The default for a People's Congress is 姓名笔画. */
  strokeRule: z.enum(STROKE_RULES).default("name"),
  strokeTie: z.enum(STROKE_TIES).default("structure"),
  /** Strokes set by the office for characters that the data lacks or counts differently: character → strokes 1–5. */
  strokeOverrides: z
    .record(z.string().min(1).max(4), z.object({ strokes: z.string().regex(/^[1-5]{1,64}$/) }))
    .default({}),
  /** Participation id → another spelling by which this person is sorted. */
  sortAs: z.record(z.string().max(64), z.string().trim().min(1).max(50)).default({}),
  /**
   * 届 (第十九届), the number of this session and the number of sessions in the term. Used to rotate seats over a term.
   */
  term: z.string().trim().max(40).default(""),
  sessionOfTerm: z.number().int().min(1).max(20).default(1),
  sessionsInTerm: z.number().int().min(1).max(20).default(5),
  /** How many minutes before the start people are asked to be seated. */
  arriveEarlyMinutes: z.number().int().min(0).max(120).default(15),
  /** Deputies in office, when the number differs from the roster. */
  deputiesInOffice: z.number().int().min(0).max(10_000).nullable().default(null),
  /** Code of a finding → its severity in this event. A missing code follows the office's setting, then the default. */
  severities: z.record(z.string().max(40), z.enum(SEVERITY_CHOICES)).default({}),
  /** 换届: at least two days between nomination and election (组织法 art. 27). */
  termChanges: z.boolean().default(false),
  /** Meals that people must be able to take: `minutes` free between `from` and `to` (minutes after local midnight). */
  meals: z.array(mealTime).max(6).default(DEFAULT_MEALS),
  /** Leave and substitutes that a user entered for somebody are decided by another user. */
  leaveNeedsSecondPerson: z.boolean().default(true),
  /** Somebody who declines is away at once, and nobody approves that. */
  declinesAtOnce: z.boolean().default(false),
  /** An urgent change may be published first, with a reason, and checked by somebody else afterwards. */
  checkAfterwards: z.boolean().default(false),
  attendance: attendanceSettings.prefault({}),
  notices: noticeSettings.prefault({}),
  limits: limitSettings.prefault({}),
  absences: absenceSettings.prefault({}),
  contactName: z.string().max(50).default(""),
  contactPhone: z.string().max(30).default(""),
})
export type EventSettings = z.output<typeof eventSettings>

export const isoDay = z.string().regex(/^\d{4}-\d{2}-\d{2}$/)
export const clockTime = z.string().regex(/^([01]?\d|2[0-3]):[0-5]\d$|^24:00$/)
/** A time on a known day. A or B behind it picks one of two equal times (lib/kernel/clock-change.ts). */
export const zonedClockTime = z.string().regex(/^(([01]?\d|2[0-3]):[0-5]\d|24:00)[AB]?$/)
export const idInput = z.string().min(1).max(64)

export type EventHead = {
  id: string
  title: string
  shortTitle: string
  startsOn: string
  endsOn: string
  zone: string
  settings: EventSettings
  draftRevision: number
  /** One of EVENT_KINDS; undefined = "event". */
  kind?: string
}

/** Whether the event only carries one small meeting. Its users meet neither the event nor its versions. */
export const isSmallMeeting = ({ kind }: Pick<EventHead, "kind">): boolean => kind === "meeting"

/** Whether one person publishes the event without a check. A small meeting follows its body's setting instead. */
export const publishesDirectly = (event: Pick<EventHead, "kind" | "settings">): boolean =>
  !event.settings.secondCheck && !isSmallMeeting(event)

/** Whether the event only carries a visit (lib/logistics/visits). It has no meetings and is never published. */
export const isVisit = ({ kind }: Pick<EventHead, "kind">): boolean => kind === "visit"

/** The actor's membership in an event, with the areas of a clerk. Null when the actor is not a member. */
export type Membership = { areas: readonly string[] } | null

/** An ISO day that exists in the calendar. */
export const calendarDay = isoDay.refine((day) => {
  const date = new Date(`${day}T00:00:00Z`)
  return !Number.isNaN(date.getTime()) && date.toISOString().startsWith(day)
})

export const eventDetails = z.object({
  title: z.string().trim().min(1).max(120),
  /** A short title for narrow places. Defaults to the title. */
  shortTitle: z.string().trim().max(40).default(""),
  startsOn: calendarDay,
  endsOn: calendarDay,
  zone: z.string().max(60).refine(knownZone),
})
export type EventDetails = z.output<typeof eventDetails>

/** Without a type, the event gets the usual one of the organisation. */
export const newEventInput = eventDetails.extend({ eventType: z.enum(EVENT_TYPES).optional() })
export type NewEventInput = z.output<typeof newEventInput>

export const oneEventInput = z.object({ eventId: idInput })
export const updateEventInput = oneEventInput.extend({ details: eventDetails })
/** 规则轻重: the severity of each finding in this event (missing = as set by the office), 换届, meals. */
const eventRules = eventSettings.pick({ severities: true, termChanges: true, meals: true })
export type EventRules = z.output<typeof eventRules>
export const updateRulesInput = oneEventInput.extend({ rules: eventRules })
export const updateSettingsInput = oneEventInput.extend({ settings: eventSettings })
export const memberInput = oneEventInput.extend({ userId: idInput, areas: z.array(z.enum(AREAS)).max(AREAS.length) })
export type MemberInput = z.output<typeof memberInput>
export const removeMemberInput = oneEventInput.extend({ userId: idInput })

/** One row of the list of events. */
export const restrictInput = oneEventInput.extend({ restricted: z.boolean() })
export type RestrictInput = z.output<typeof restrictInput>

export type EventLine = {
  id: string
  title: string
  startsOn: string
  endsOn: string
  archived: boolean
  people: number
  meetings: number
  publishedVersion: number | null
  mayRun: boolean
  /** False for an event that the office shares, of which the reader is no member. */
  mayOpen: boolean
}

/** What would be deleted with an event. Shown before deleting. */
export type EventContents = {
  people: number
  groups: number
  meetings: number
  seatingPlans: number
  notices: number
  tasks: number
  versions: number
}

export type MemberLine = { userId: string; name: string; role: Role; areas: readonly string[]; disabled: boolean }
