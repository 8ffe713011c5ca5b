import { z } from "zod"
import { frozenFormat, type Newest } from "@/lib/kernel/frozen"

const text = z.string().max(400)
const card = z.object({ id: text, name: text, post: text, seatId: text, seat: text })
/** The choices that differ from the defaults (size, view, order …), as in URLs. */
const choices = z.record(z.string().max(20), z.string().max(20)).default({})

/**
 * PrintRecord.contents. cards: each card, and earlier ones to remove (`removed`). seats: the people on a chart, an
 * index or a list, with their seat as text ("" = listed without a seat). A caterer's list of this format stores no people,
 * only a hash in `choices.digest`.
 */
const contentsV1 = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("cards"),
    part: z.enum(["all", "stage", "hall"]),
    posts: z.enum(["none", "guests", "all", "unit"]),
    cards: z.array(card),
    /** All cards of the part were printed, replacing the earlier ones. */
    full: z.boolean(),
    removed: z.array(text),
    choices,
  }),
  z.object({
    kind: z.literal("seats"),
    /** As requested: "" = the whole hall. */
    section: z.string().max(8),
    seats: z.array(z.tuple([text, text, text])),
    choices,
  }),
])

const hash = z.string().max(20)
const cardValues = z.object({ mark: hash, title: hash, edge: hash })
/** Hashes of a card's meal mark, its honorific, and the small print beside its seat. */
export type CardValues = z.output<typeof cardValues>

/**
 * Adds hashes of the other printed values: `values` of each card, the fourth part of a line, and `digest` for a whole document.
 * Where they are missing, the print is compared without them. Slips, shift sheets and notebooks have a line for each person.
 */
const contentsV2 = z.discriminatedUnion("kind", [
  contentsV1.options[0].extend({
    format: z.literal(2).default(2),
    cards: z.array(card.extend({ values: cardValues.optional() })),
  }),
  contentsV1.options[1].extend({
    format: z.literal(2).default(2),
    seats: z.array(z.tuple([text, text, text, hash.nullable()])),
    digest: hash.optional(),
  }),
])
export const printedFormat = frozenFormat(contentsV1).next(contentsV2, (older) =>
  older.kind === "cards"
    ? { ...older, format: 2 as const }
    : { ...older, format: 2 as const, seats: older.seats.map((line): [...typeof line, null] => [...line, null]) },
)
export type PrintedContents = Newest<typeof printedFormat>

/** A recorded print. */
export type PrintedRecord = {
  id: string
  kind: string
  meetingId: string | null
  versionNumber: number | null
  releaseNumber: number | null
  /** Null: printed before contents were stored. */
  contents: PrintedContents | null
  userName: string
  createdAt: Date
}

/**
 * A chart, an index or a list that no longer matches the plan, with the number of people affected and the first names.
 * `earlier`: older prints of the same document.
 */
export type StaleSheet = { print: PrintedRecord; people: number; names: string[]; earlier: number }

/** Prints of one meeting that no longer match the latest approved or published plan. `marks`: a fingerprint of each. */
export type StalePrints = { meetingId: string; title: string; cards: number; sheets: number; marks: readonly string[] }
