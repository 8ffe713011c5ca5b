import { z } from "zod"
import { perhapsId, VEHICLE_KINDS } from "@/lib/cars/cars/schema/fleet"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import { fenOf } from "@/lib/kernel/money"
import { MOST_PRICE_FEN } from "../rules/price"

/** GRANT: the year's allowance. TOP_UP: added to it later, or taken from it. OTHER: a cost without a trip, such as a taxi. */
export const ENTRY_KINDS = ["GRANT", "TOP_UP", "TRIP", "OTHER"] as const
export type EntryKind = (typeof ENTRY_KINDS)[number]
export const PAYER_KINDS = ["person", "unit", "event", "office"] as const
export const EXPENSE_KINDS = ["FUEL", "REPAIR", "INSURANCE", "INSPECTION", "OTHER"] as const
export type ExpenseKind = (typeof EXPENSE_KINDS)[number]

/** `id` is "" for the office, and for a payer who has been deleted. */
export type Payer = { readonly kind: (typeof PAYER_KINDS)[number]; readonly id: string }
export type NamedPayer = Payer & { readonly name: string }
export const THE_OFFICE: NamedPayer = { kind: "office", id: "", name: "" }

/** How forms and addresses name a payer: "person:<id>", "office:". */
export const payerKey = ({ kind, id }: Payer): string => `${kind}:${id}`
export const payerInput = z
  .string()
  .max(80)
  .transform((key) => ({ kind: key.split(":")[0], id: key.split(":")[1] ?? "" }))
  .pipe(z.object({ kind: z.enum(PAYER_KINDS), id: z.string() }))

/** What an account should hold for one thing. Costs are below zero. */
export type Posting = { readonly payer: Payer; readonly day: string; readonly fen: number; readonly requestId: string }

export type Entry = Posting & {
  readonly id: string
  readonly kind: EntryKind
  readonly payer: NamedPayer
  readonly tripId: string | null
  readonly reversesId: string | null
  readonly note: string
  readonly byName: string
  /** Minutes since the epoch. */
  readonly at: number
}

/** The highest price of a kilometre, and the highest other amount (fen). */
const MOST_KM_FEN = 100_000
export const MOST_AMOUNT_FEN = 1_000_000_000
export const MOST_PRICES = 500

const typed = z.string().trim().max(30)
/** Yuan as typed, read as fen. */
const fenInput = (least: number, most: number) => typed.transform(fenOf).pipe(z.int().min(least).max(most))
/** The same, but a blank field is null. */
export const perhapsFen = (most: number) =>
  typed
    .default("")
    .transform((text) => (text === "" ? null : (fenOf(text) ?? Number.NaN)))
    .pipe(z.int().min(0).max(most).nullable())

export const yearInput = z.int().min(2000).max(2200)
/** A day that lies in a year which can have accounts. */
export const accountDay = calendarDay.refine((day) => day >= "2000" && day < "2201")
export const monthInput = z.string().regex(/^2[01]\d\d-(?:0[1-9]|1[0-2])$/)
export const noteInput = z.string().trim().max(200)

export const priceInput = z.object({
  priceId: perhapsId,
  validFrom: accountDay,
  kind: z.enum(["", ...VEHICLE_KINDS]).default(""),
  hired: z.boolean().default(false),
  tripFen: perhapsFen(MOST_PRICE_FEN),
  kmFen: perhapsFen(MOST_KM_FEN),
  waitFen: perhapsFen(MOST_PRICE_FEN),
})
export const onePriceInput = z.object({ priceId: idInput })

/** Gives the same allowance to several people, or to one unit. */
export const grantInput = z.object({
  year: yearInput,
  personIds: z.array(idInput).max(100).default([]),
  unit: z.string().trim().max(200).default(""),
  fen: fenInput(1, MOST_AMOUNT_FEN),
})
/** Nothing ends the allowance. */
export const allowanceInput = z.object({ year: yearInput, payer: payerInput, fen: fenInput(0, MOST_AMOUNT_FEN) })
export const ofYearInput = z.object({ year: yearInput })

/** `fen` of a cost is typed above zero. */
export const entryInput = z.object({
  payer: payerInput,
  kind: z.enum(["TOP_UP", "OTHER"]),
  day: accountDay,
  fen: fenInput(-MOST_AMOUNT_FEN, MOST_AMOUNT_FEN).refine((fen) => fen !== 0),
  note: noteInput.min(1),
})
export const oneEntryInput = z.object({ entryId: idInput })

export const expenseInput = z.object({
  expenseId: perhapsId,
  vehicleId: idInput,
  day: accountDay,
  kind: z.enum(EXPENSE_KINDS),
  fen: fenInput(1, MOST_AMOUNT_FEN),
  litres: z.number().min(0).max(20_000).default(0),
  note: noteInput.default(""),
})
export const oneExpenseInput = z.object({ expenseId: idInput })
