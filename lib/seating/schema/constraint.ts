import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { CATEGORIES } from "@/lib/core/people/schema"

/**
 * Properties of a person at this meeting, besides category and delegation. speaker and chair come from the meeting's
 * scope.
 */
export const TRAITS = ["head", "deputyHead", "speaker", "chair", "wheelchair", "nearExit", "minority", "woman"] as const

/** Duplicates are removed. */
const people = z
  .array(idInput)
  .overwrite((all) => [...new Set(all)])
  .max(2000)

/** A list of choices, each once. */
const someOf = <const T extends readonly [string, ...string[]]>(choices: T) =>
  z
    .array(z.enum(choices))
    .overwrite((all) => [...new Set(all)])
    .max(choices.length)

/** The people a constraint applies to: everybody in one of these lists. */
const who = z.object({
  people: people.default([]),
  categories: someOf(CATEGORIES).default([]),
  /** Group ids (delegations, work groups). */
  groups: z.array(idInput).max(200).default([]),
  traits: someOf(TRAITS).default([]),
})
export type Who = z.output<typeof who>

/**
 * The seats a constraint applies to: every seat in one of these lists. `rows` by index in the section, 0 = the front
 * row, both ends included.
 */
const where = z.object({
  /** "stage" or a section of the hall, as in Seat.area */
  areas: z.array(z.string().min(1).max(40)).max(60).default([]),
  rows: z
    .array(z.object({ area: z.string().min(1).max(40), from: z.number().int().min(0), to: z.number().int().min(0) }))
    .max(200)
    .default([]),
  seats: z.array(z.string().min(1).max(60)).max(5000).default([]),
  tables: z.array(z.string().min(1).max(40)).max(500).default([]),
})
export type Where = z.output<typeof where>

export const NEAR_TARGETS = ["aisle", "door", "ballotBox", "lectern"] as const

export const CONSTRAINT_KINDS = [
  "zone",
  "keepOut",
  "contiguous",
  "headsInFront",
  "reserve",
  "near",
  "together",
  "apart",
  "noLoneSeat",
  "votingSeats",
  "tellers",
  "nextTo",
] as const

const head = {
  id: idInput,
  /** "hard" must hold. A number from 1 (light) to 100 (heavy) is weighed against the others. */
  weight: z.union([z.literal("hard"), z.number().int().min(1).max(100)]).default("hard"),
  active: z.boolean().default(true),
  /** The office's reason, as free text. */
  note: z.string().trim().max(200).default(""),
}
const kind = <K extends string, S extends z.ZodRawShape>(name: K, shape: S) =>
  z.object({ ...head, kind: z.literal(name), ...shape })

/**
 * 要求: something a seating plan must or should follow. Texts are messages `constraints.*`. The same constraints apply
 * to halls and round tables (`together` and `apart` refer to tables there, to seats in a row here).
 */
export const constraint = z.discriminatedUnion("kind", [
  /** These people sit in these seats. */
  kind("zone", { who, where }),
  /** These people do not sit in these seats. */
  kind("keepOut", { who, where }),
  /** Delegations sit in one connected block. Empty = all. */
  kind("contiguous", { groups: z.array(idInput).max(200).default([]) }),
  /** Heads sit in the first row of their delegation. Empty = all. */
  kind("headsInFront", { groups: z.array(idInput).max(200).default([]) }),
  /** Empty seats kept in a delegation's block for late additions. */
  kind("reserve", { groups: z.array(idInput).max(200).default([]), seats: z.number().int().min(1).max(50) }),
  /** At most `within` seats from an aisle, a door … (0 = directly at it). */
  kind("near", { who, target: z.enum(NEAR_TARGETS), within: z.number().int().min(0).max(40).default(0) }),
  /** On neighbouring seats, in any order: around a table, along one side of it, or in a row. */
  kind("nextTo", { people: people.min(2).max(24) }),
  /** At one table, on any of its chairs. In rows, side by side. */
  kind("together", { people: people.min(2).max(24) }),
  /** At least `distance` seats apart (halls), or at different tables. */
  kind("apart", { people: people.min(2).max(200), distance: z.number().int().min(1).max(20).default(1) }),
  /** No single empty seat between two people of one block. */
  kind("noLoneSeat", {}),
  /** Only deputies sit in seats with a voting unit. */
  kind("votingSeats", {}),
  /** Tellers sit near their ballot box and are not candidates. */
  kind("tellers", { people, candidates: people.default([]), within: z.number().int().min(1).max(40).default(8) }),
])
export type Constraint = z.output<typeof constraint>
export type ConstraintKind = Constraint["kind"]

/** True for a constraint about where its people sit relative to each other. */
export const isBetweenPeople = (
  rule: Constraint,
): rule is Extract<Constraint, { kind: "nextTo" | "together" | "apart" }> =>
  rule.kind === "nextTo" || rule.kind === "together" || rule.kind === "apart"

export const constraints = z
  .array(constraint)
  .max(500)
  .refine((all) => new Set(all.map(({ id }) => id)).size === all.length)

/** Reads the stored constraints of a plan. Invalid ones are left out. */
export const storedConstraints = (stored: unknown): Constraint[] =>
  (Array.isArray(stored) ? stored : []).flatMap((written) => constraint.safeParse(written).data ?? [])

/** The result of a constraint in a plan: who violates it, and by how much. Texts are messages `constraints.*`. */
export type ConstraintVerdict = {
  constraintId: string
  kind: ConstraintKind
  hard: boolean
  holds: boolean
  /** Weighted violations; 0 = fulfilled. */
  cost: number
  participationIds: readonly string[]
  seatIds: readonly string[]
}

/** `seen`: the digest of the list before the user changed it. */
export const constraintsInput = z.object({ eventId: idInput, planId: idInput, seen: z.string().max(64), constraints })
export type ConstraintsInput = z.output<typeof constraintsInput>
