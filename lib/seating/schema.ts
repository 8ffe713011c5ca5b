import { z } from "zod"
import { type EventSettings, idInput } from "@/lib/core/events/schema"
import { CATEGORIES, type Category, type GroupRow, type Participant } from "@/lib/core/people/schema"
import type { MadeStep } from "@/lib/core/undo-steps/schema"
import type { HallDescription, HallGeometry } from "@/lib/core/venues/schema"
import type { SeatName } from "@/lib/core/venues/schema/seat-name"
import type { ListValue } from "@/lib/kernel/sentence"
import type { Severity } from "@/lib/kernel/severity"
import type { Constraint, ConstraintVerdict } from "./schema/constraint"
import type { ConstraintFinding, ConstraintNote } from "./schema/constraint-words"
import { DEPUTY_LAYOUTS, FILLING_ORDERS } from "./schema/orders"
import { type SeatReason, seatReason } from "./schema/reason"
import type { RequirementsDto } from "./schema/requirements"

export { type SeatReason, seatReason } from "./schema/reason"

import { type Diet, type TableSettings, tableSettings } from "./schema/table"

/** Who sits on the 主席台: by the kind of the meeting, or set by hand. */
export const ROSTRUM_MODES = ["byKind", "executive", "presidium", "leaders", "chairs", "empty"] as const
export const DELEGATION_ORDERS = ["leftToRight", "centreOut", "rotated"] as const

const category = z.enum(CATEGORIES)

/** The settings of one plan. Local customs (parity, strokes) are settings of the event. */
export const seatingSettings = z.object({
  rostrum: z.enum(ROSTRUM_MODES).default("byKind"),
  /** The order behind the first rostrum row: by rank or by strokes. */
  behindOrder: z.enum(["rank", "stroke"]).default("rank"),
  /** The order of delegations: side by side, from the centre outwards, or rotated each year. */
  delegationOrder: z.enum(DELEGATION_ORDERS).default("leftToRight"),
  /**
   * How many places delegations move per year; null = their number divided by the sessions of a term (NPC: 7 of 35).
   */
  rotationStep: z.number().int().min(1).max(100).nullable().default(null),
  /** Each year, the front part of a delegation moves to the back. */
  rotateMembers: z.boolean().default(false),
  /** Delegations in vertical strips, or one after another along the rows. */
  deputyLayout: z.enum(DEPUTY_LAYOUTS).default("strips"),
  /** The order within a delegation: by columns, by rows … */
  insideOrder: z.enum(FILLING_ORDERS).default("columns"),
  /** The order within the zones of other categories. */
  zoneOrder: z.enum(FILLING_ORDERS).default("rows"),
  headsInFront: z.boolean().default(true),
  deputyHeadsNext: z.boolean().default(true),
  /** The number of rows for delegations; null = as few as needed. */
  deputyRows: z.number().int().min(1).max(300).nullable().default(null),
  /** Empty rows between two zones, if the hall is large enough. */
  gapRows: z.number().int().min(0).max(20).default(1),
  /** Zones from front to back. */
  zones: z
    .array(category)
    .max(CATEGORIES.length)
    .default(["DEPUTY", "OBSERVER", "INVITED", "AUDITOR", "PRESS", "STAFF"]),
  /** Zones placed in the rear sections (upstairs) even if the first section has room. */
  upstairs: z.array(category).max(6).default([]),
  /** People with a rank are the hosts. They get the rostrum, as far as it has room, or the head side of a table. The others face them. */
  hostsByRank: z.boolean().optional(),
})
export type SeatingSettings = z.output<typeof seatingSettings>

/** The settings of the event that affect seating. */
export type SeatingCustoms = Pick<EventSettings, "evenRule" | "twoPersonRule" | "strokeRule" | "strokeTie"> &
  Partial<Pick<EventSettings, "eventType" | "strokeOverrides" | "sortAs" | "term" | "sessionOfTerm" | "sessionsInTerm">>

export type SeatTaken = { seatId: string; participationId: string }
export type SeatGiven = SeatTaken & { reason: SeatReason }
/** no_seat_left: all usable seats are taken. not_in_zones: the settings have no zone for the category. */
export type Unseated = { participationId: string; reason: { code: "no_seat_left" | "not_in_zones" } }
/** An empty seat next to a person, for a companion. */
export type SeatHold = { seatId: string; forParticipationId: string }
/** An empty seat in a delegation's block, for late additions. */
export type SeatReserve = { seatId: string; groupId: string }

/** Notes on the whole arrangement. Texts are messages `seating.notes.<code>`. */
export type SeatingNote =
  | { code: "rostrum_not_elected" }
  | { code: "no_stage" }
  | { code: "first_row_too_short"; seats: number; people: number }
  | { code: "stage_too_small"; seats: number; people: number; onlyBehind: boolean }
  | { code: "zone_overflow"; category: Category; people: number }
  | { code: "gaps_dropped" }
  | { code: "companion_without_seat"; name: string }
  | { code: "no_accessible_seat"; name: string }
  | { code: "accessible_apart"; name: string; delegation: string }
  | { code: "unknown_strokes"; name: string; characters: string }
  | { code: "without_list_number"; name: string }
  | { code: "delegations_rotated"; session: number; delegations: number; shift: number; inRows: boolean }
  | ConstraintNote

export type SeatHallInput = {
  geometry: HallGeometry
  participants: readonly Participant[]
  /** The participants. Nobody else gets a seat. */
  attendIds: readonly string[]
  /** 执行主席分组 of this meeting: 一 | 二 | 三, or null. */
  chairGroup: string | null
  /** The chairs by participation id, for kinds without executive chairpersons. */
  chairIds?: readonly string[]
  /** The speakers of this meeting, from its scope. */
  speakerIds?: readonly string[]
  kind: string
  settings: SeatingSettings
  customs: SeatingCustoms
  locked: readonly SeatTaken[]
  /** 要求. Inactive ones are ignored. */
  constraints?: readonly Constraint[]
  /** The plan's decisions about its tables. */
  tables?: TableSettings
  /** By participation id. Where they are not known, nobody is newly seated at a table for a diet. */
  diets?: ReadonlyMap<string, Diet>
  /** The seats before this run. People without a table of their own name keep the one that they have. */
  current?: readonly SeatTaken[]
}

export type SeatHallResult = {
  assignments: SeatGiven[]
  unseated: Unseated[]
  holds: SeatHold[]
  reserves: SeatReserve[]
  notes: SeatingNote[]
  /** The result of every active requirement, in the order of the list. */
  verdicts: ConstraintVerdict[]
  /** People whose lock is ignored, because they do not take part or the hall does not have the seat. */
  voidLocks: string[]
}

/** A problem in a plan. Texts are messages `seating.findings.<code>`. */
export type SeatingFinding = {
  severity: Severity
  participationIds: readonly string[]
  seatIds: readonly string[]
} & (
  | { code: "without_seat"; count: number; names: ListValue }
  | { code: "not_attending"; name: string }
  | { code: "unusable_seat"; name: string }
  /** The meeting has moved to a room for which these seats were not planned. `hall`: where they are. */
  | { code: "other_hall"; hall: string }
  | { code: "rostrum_order"; row: string; count: number; name: string; onStage: "yes" | "no" }
  /** Their places by precedence are a guess. */
  | { code: "rostrum_unranked"; count: number; names: ListValue }
  /** `seats`: how many are empty on the rostrum. */
  | {
      code: "leaders_in_audience"
      count: number
      seats: number
      names: ListValue
      way: "leaders" | "byRank" | "move" | "enlarge"
    }
  /** `names`: the first few of the `apart` people who sit away from its largest part. */
  | { code: "delegation_split"; delegation: string; parts: number; names: ListValue; apart: number }
  | { code: "head_not_in_front"; delegation: string; name: string }
  | { code: "stroke_order"; delegation: string; count: number; name: string }
  | { code: "rotation_not_applied"; delegation: string; session: number }
  | { code: "blocks_not_rotated"; session: number; count: number; delegation: string }
  | { code: "last_rows_again"; count: number; name: string; session: number }
  | { code: "empty_in_front"; count: number; onStage: "yes" | "no" }
  | { code: "party_split"; names: ListValue }
  /** `table`: as the list writes it. `names`: the first few of the `count` people. */
  | { code: "not_at_listed_table"; table: string; count: number; names: ListValue }
  | { code: "listed_table_missing"; table: string; count: number }
  | { code: "listed_table_too_small"; table: string; count: number; seats: number }
  /** `table`: its name, or else its number. */
  | { code: "stranger_at_reserved_table"; table: string; count: number; names: ListValue }
  | ConstraintFinding
)

/** lib/core/venues/schema/hall-parts.ts: section, row and place with their keys. */
const seatId = z.string().min(1).max(80)

/**
 * One change of a plan: a person moves from one seat to another. Null = without a seat. `reason` is restored when a
 * change is undone; null for manual changes.
 */
const seatMove = z.object({
  participationId: idInput,
  from: seatId.nullable(),
  to: seatId.nullable(),
  reason: seatReason.nullable().default(null),
})
export type SeatMove = z.output<typeof seatMove>

const plan = { eventId: idInput, planId: idInput }
export const createPlanInput = z.object({ eventId: idInput, meetingId: idInput })
export const planInput = z.object(plan)
export const arrangeInput = z.object({ ...plan, settings: seatingSettings })
export const movesInput = z.object({ ...plan, moves: z.array(seatMove).min(1).max(20_000) })
export const lockInput = z.object({
  ...plan,
  participationIds: z.array(idInput).min(1).max(20_000),
  locked: z.boolean(),
})
export const reopenSeatsInput = z.object({ ...plan, seatIds: z.array(seatId).min(1).max(2000) })
export const shareHallInput = z.object({ ...plan, fromPlanId: idInput })
export const copyPlanInput = z.object({ ...plan, fromPlanId: idInput })
export type CreatePlanInput = z.output<typeof createPlanInput>
export type PlanInput = z.output<typeof planInput>
export type ArrangeInput = z.output<typeof arrangeInput>
export type MovesInput = z.output<typeof movesInput>
export type LockInput = z.output<typeof lockInput>
export type ReopenSeatsInput = z.output<typeof reopenSeatsInput>
export type ShareHallInput = z.output<typeof shareHallInput>
export type CopyPlanInput = z.output<typeof copyPlanInput>

/** The stored settings of a plan: choices, seats for companions, reserves, decisions about tables. */
export const planState = seatingSettings.extend({
  holds: z.array(z.object({ seatId, forParticipationId: idInput })).default([]),
  reserves: z.array(z.object({ seatId, groupId: idInput })).default([]),
  tables: tableSettings.prefault({}),
  /** Seats closed for this meeting (a broken chair, a camera), in addition to those out of use in the hall. */
  closed: z.array(seatId).max(2000).default([]),
  /** In a shared hall: people whose seat stays empty at this meeting (参加那一场，不来这一场). */
  away: z.array(idInput).max(20_000).default([]),
})

/**
 * The revision of the plan after a step. If it is the next one, nobody else has changed the plan in between. `made`: how the
 * step can be taken back.
 */
export type StepDone = { revision: number; made: MadeStep }

/** A seat in parts, so that each language can format it. `section` "" is the first floor; `at` marks a round table. */
export type SeatParts = SeatName

/** A person as shown in the editor. No needs, no phone number. */
export type SeatingPerson = {
  id: string
  name: string
  /** The name, with an addition if other people have the same one. */
  shownName: string
  /** lib/core/names/rules/search.ts matchesKey */
  searchKey: string
  category: Category
  groupId: string | null
  groupName: string
  unit: string
  post: string
  duty: string
  attends: boolean
}

export type SeatingGroup = Omit<GroupRow, "kind" | "position">
export type SeatingSeat = SeatTaken & { locked: boolean; reason: SeatReason | null }

/** A plan as shown on the page. */
export type SeatingPlanDto = {
  id: string
  revision: number
  /** Cursor of the last change included here (queries/revision.ts). */
  cursor: string
  hallId: string
  hallName: string
  /** False when the meeting has been moved to another room. */
  hallIsMeetings: boolean
  /** The plan whose hall seats this one follows (台下共用). */
  hallFrom: { planId: string; title: string } | null
  /** The hall of the new room, and how many people keep or lose their seat there; null when that room has no hall. */
  newHall: { name: string; kept: number; lost: number } | null
  /** The hall as described, and the seats closed for this meeting. `geometry` is derived from them. */
  description: HallDescription
  closed: string[]
  geometry: HallGeometry
  seats: SeatingSeat[]
  holds: SeatHold[]
  reserves: SeatReserve[]
  /** People whose seat in the shared hall stays empty at this meeting. */
  away: string[]
  unseatedIds: string[]
  people: SeatingPerson[]
  /** Delegations in their fixed order. The position determines the colour. */
  groups: SeatingGroup[]
  settings: SeatingSettings
  findings: SeatingFinding[]
  /** Null for users who may only view the plan. */
  requirements: RequirementsDto | null
}
