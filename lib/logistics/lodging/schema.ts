import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Category } from "@/lib/core/people/schema"
import type { SEXES } from "@/lib/core/people/schema/fields"

export type Sex = (typeof SEXES)[number]

export const MOST_BEDS = 12
export const MOST_NIGHTS = 120
export const MOST_ROOMS = 5000
export const MOST_GUESTS = 10_000
/** Characters in the name of a hotel. */
export const NAME_LIMIT = 50
/** Characters in the number of a room or a floor. */
export const LABEL_LIMIT = 20

/** ISO days. A night is named by the day on which it begins, so the last one is that before `leavesOn`. */
export type Nights = { readonly arrivesOn: string; readonly leavesOn: string }

export type Hotel = { readonly id: string; readonly name: string; readonly address: string; readonly phone: string }

export type HotelRoom = {
  readonly id: string
  readonly hotelId: string
  readonly floor: string
  readonly number: string
  readonly beds: number
  readonly stepFree: boolean
  /** For the whole room and one night. */
  readonly priceFen: number
}

/** One person in one room. Whoever changes rooms has one for each. `sharesAs` is null for somebody who has it alone. */
export type Stay = Nights & {
  readonly participationId: string
  readonly roomId: string
  readonly bed: number
  readonly sharesAs: Sex | null
  readonly pinned: boolean
}

/** Who needs a bed. `assumed`: the receipt counts nights and names no day of arrival. */
export type Need = Nights & {
  readonly participationId: string
  readonly single: boolean
  readonly stepFree: boolean
  readonly source: "entered" | "receipt" | "assumed" | "group" | "substitute"
}

/** missing: a meeting on a day outside the stay. eve: an early meeting on the day of arrival. spare: nights beyond the event. */
export const MISFIT_KINDS = ["missing", "eve", "spare"] as const
export type MisfitKind = (typeof MISFIT_KINDS)[number]

/** What the office has entered for one person. Without days they need no bed. */
export type EnteredNeed = {
  readonly participationId: string
  readonly arrivesOn: string | null
  readonly leavesOn: string | null
  readonly single: boolean | null
  readonly stepFree: boolean
  readonly keptColumns?: KeptColumns
}

/** The kept columns of imported lists, by the id of the room and of the participation. */
export type KeptOfLodging = Readonly<Record<"rooms" | "needs", ReadonlyMap<string, KeptColumns>>>

/** The nights of a whole delegation, or else of a whole category. */
type GroupNeed = Nights & { readonly groupId: string | null; readonly category: Category | null }

/** A room alone goes to the ranks up to this one (0: none), and to those with one of these duties or posts. */
export type SingleRule = { readonly upToRank: number; readonly titles: readonly string[] }

/** What a hotel charges for one night. */
export type BillLine = {
  readonly hotelId: string
  readonly night: string
  readonly rooms: number
  readonly fen: number
}

/** Nights on which another event has somebody in the room. */
export type TakenRoom = Nights & { readonly roomId: string }

/** Who sleeps where. Hotels are sorted by name, rooms by hotel, floor and number, stays by person and day. */
export type Beds = {
  readonly hotels: readonly Hotel[]
  readonly rooms: readonly HotelRoom[]
  readonly stays: readonly Stay[]
}

/** All that decides who needs a bed, apart from the people and their presence. */
export type Wishes = {
  readonly entered: readonly EnteredNeed[]
  readonly groups: readonly GroupNeed[]
  readonly receipts: readonly {
    readonly participationId: string
    /** Null: it does not say. */
    readonly nights: number | null
    readonly arrival: string
    readonly wheelchair: boolean
    /** How many drivers, helpers and companions come along. */
    readonly along: number
  }[]
  readonly rule: SingleRule
}

export type Lodging = Beds & {
  readonly wishes: Wishes
  /** Of those who come, in the order of the list. */
  readonly needs: readonly Need[]
  readonly bill: readonly BillLine[]
  readonly taken: readonly TakenRoom[]
}
