import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { answerFields } from "@/lib/core/presence/schema"

/**
 * recommended: for each row and block the method that changes least. closeUp 补位, pullReserve 抽补, reseat 重排,
 * leaveGap 留空.
 */
export const CHANGE_METHODS = ["recommended", "closeUp", "pullReserve", "reseat", "leaveGap"] as const
export type ChangeMethod = (typeof CHANGE_METHODS)[number]
/**
 * The method for one row or block. `reseat` only for a row of the rostrum, which is seated again by the parity rule.
 */
export type AreaMethod = Exclude<ChangeMethod, "recommended">

const people = z.array(idInput).max(2000)
const seatId = z.string().min(1).max(60)

/** 临时变动: changes after the seats were assigned, several at once. */
export const lateChange = z.object({
  /** People who do not come. Their cards are removed. */
  absent: people.default([]),
  /** People who come after all and have no seat yet. */
  added: people.default([]),
  /** Somebody comes instead of another person: on the same seat, or where their own rank or name puts them. */
  substitutes: z
    .array(z.object({ out: idInput, in: idInput, takes: z.enum(["seat", "rank"]).default("seat") }))
    .max(500)
    .default([]),
  /** The new rank of a person. People in between move up or down by one. */
  ranks: z
    .array(z.object({ participationId: idInput, rank: z.number().int().min(1).max(9999) }))
    .max(200)
    .default([]),
  /** Seats that cannot be used. */
  broken: z.array(seatId).max(2000).default([]),
  /** People who are in another delegation by now, each with the one whose block they leave. */
  regrouped: z
    .array(z.object({ participationId: idInput, from: idInput.nullable() }))
    .max(200)
    .optional(),
  /** Who chairs instead, by the id of the meeting. They move to the chair's place on the stage. */
  chairs: z.record(idInput, idInput).optional(),
})
export type SeatChange = z.output<typeof lateChange>

/** One card: from a seat (null: a new card) to another one (null: removed). */
const cardMove = z.object({ participationId: idInput, from: seatId.nullable(), to: seatId.nullable() })
export type CardMove = z.output<typeof cardMove>

export const applyChangeInput = z.object({
  eventId: idInput,
  planId: idInput,
  change: lateChange,
  method: z.enum(CHANGE_METHODS),
  /** The cards as shown when the user chose this. */
  shown: z.array(cardMove).max(20_000),
  /** For the leave of those who stop coming. The event's rules say whether they are needed. */
  reason: answerFields.shape.reason.unwrap().optional(),
  approvedBy: z.string().trim().max(50).optional(),
})
export type ApplyChangeInput = z.output<typeof applyChangeInput>

/** The possible ways to handle a late change, for the page. */
export type LateChangeView = {
  change: SeatChange
  proposals: ChangeProposal[]
  problems: ChangeProblem[]
  /** What it takes to enter leave for those who stop coming. Null when nobody does. */
  leave: { count: number; mayEnter: boolean; needsReason: boolean; needsApprover: boolean } | null
  /** The hall is shared with this meeting's plan, and every method would change its seats. Make the change there. */
  sharedWith: string | null
  /** Seats of the hall shared with this meeting's plan. They would be empty here and stay taken there. */
  emptyHere: string | null
}

/** A part of the change that is not possible and is ignored. Texts are messages `lateChange.problems.<code>`. */
export type ChangeProblem =
  | { code: "unknown_person"; id: string }
  | { code: "unknown_seat"; id: string }
  | { code: "named_twice"; name: string }
  | { code: "without_seat_anyway"; name: string }
  | { code: "has_a_seat"; name: string }
  | { code: "not_at_this_meeting"; name: string }

/** A rostrum row, a delegation's block, or the rows of a category. */
export type LineHead =
  | { kind: "stage"; row: string }
  | { kind: "delegation"; name: string }
  | { kind: "zone"; category: string }

/** How the change affects the symmetry of a rostrum row. */
export type ParityChange = {
  row: string
  before: number
  after: number
  /** Everybody in the row from this place on gets another seat; 0 = nobody. */
  movedFrom: number
  /** How no. 1 moves relative to the middle line. */
  first: "leaves_middle" | "comes_to_middle" | "stays" | "moves"
  /** Seats left and right of no. 1, as seen from the hall. */
  left: number
  right: number
}

/** One row or block, handled by one method. */
export type AreaChange = {
  head: LineHead
  method: AreaMethod
  /** Cards that move from one seat to another. */
  moved: number
  /** Seats that stay empty between people of the row or block. */
  gaps: readonly string[]
  /** People who are now out of order. */
  outOfOrder: readonly string[]
}

export type ChangeProposal = {
  method: ChangeMethod
  /** In walking order. */
  cards: readonly CardMove[]
  /** moved: from seat to seat; made: new cards; removed: cards taken away. */
  counts: { moved: number; made: number; removed: number }
  areas: readonly AreaChange[]
  parity: readonly ParityChange[]
  gaps: readonly string[]
  /** Findings that the change would add. */
  errors: number
  warnings: number
  findingCodes: readonly string[]
  /** People of this change who get no seat. */
  unseated: readonly string[]
}
