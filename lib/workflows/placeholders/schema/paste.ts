import type { NamedPerson, PlaceChange } from "./changes"

/** Of one paste, or of the files that are dropped together. */
export const PASTE_LIMITS = { lines: 1000, characters: 50_000 } as const

export type KnownPerson = Readonly<Record<"id" | "name" | "unit" | "post", string>>
export type KnownUnit = {
  readonly name: string
  readonly otherNames: readonly string[]
  readonly headId: string | null
  readonly liaisonId: string | null
}

/** The part of the directory with which a pasted text is read. */
export type OfficeKnowledge = {
  readonly officeName?: string
  readonly units: readonly KnownUnit[]
  readonly groups: readonly { readonly name: string; readonly units: readonly string[] }[]
  readonly people: readonly KnownPerson[]
}

/**
 * What became of some words. `used`: they are in a row. `offered`: a row asks about them. `understood`: they need no row, such as a
 * sender, a heading or a name that the table has already.
 */
export type Use = "used" | "offered" | "understood" | "unused"
/** Offsets in one line. */
export type Range = { readonly from: number; readonly to: number }
export type Span = Range & { readonly use: Use }
export type Piece = { readonly text: string; readonly use: Use }
/** Its pieces make up the whole line. */
export type SourceLine = readonly Piece[]

/** Why a row is offered and not filled in. */
export type Doubt = "unit" | "newUnit" | "person" | "newPerson" | "count" | "words" | "noPlace" | "notInvited"

/** A place for a unit, or with `person` somebody who is invited by name. */
export type Invitation = {
  readonly unit: string
  readonly askedFor: string
  readonly isObserver: boolean
  readonly person: NamedPerson | null
}

/** One place that a text calls for. The first reading is the likeliest, and the only one unless there is a doubt. */
export type Mention = {
  readonly line: number
  readonly range: Range
  readonly readings: readonly [Invitation, ...Invitation[]]
  readonly doubt: Doubt | null
}

/** A change that a text proposes for the table. The first option is the likeliest. */
export type Proposal = {
  readonly line: number
  readonly options: readonly [PlaceChange, ...PlaceChange[]]
  readonly doubt: Doubt | null
}

export type ParagraphDifferences = Readonly<Record<"onlyInTable" | "onlyInText", readonly string[]>>
