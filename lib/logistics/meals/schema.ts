import { z } from "zod"
import type { Category } from "@/lib/core/people/schema"
import type { Interval } from "@/lib/kernel/interval"

/** 自助餐, 桌餐, 盒饭. */
export const MEAL_STYLES = ["buffet", "tables", "packed"] as const
type MealStyle = (typeof MEAL_STYLES)[number]
/** Whom a sitting is for: all on the list, those with a bed, the people of its meeting, or only those who are named. */
export const AUDIENCES = ["everybody", "lodged", "meeting", "named"] as const
type Audience = (typeof AUDIENCES)[number]
export const MEAL_CHOICES = ["eats", "packed", "skips"] as const
export type MealChoice = (typeof MEAL_CHOICES)[number]
/** `other`: a wish in the person's own words, such as an allergy. */
export const PORTIONS = ["ordinary", "halal", "vegetarian", "other"] as const
export type Portion = (typeof PORTIONS)[number]

const people = z.array(z.string().max(64)).max(20_000).default([])
const heads = z.int().min(0).default(0)
/**
 * Who eats what at a sitting, by participation id. `packed` are among the others. `unlisted` are drivers, companions and others who
 * are not on the list; `unlistedPacked` are among them. It is stored as the order of the kitchen: only add to it, with defaults.
 */
export const diners = z.object({
  ordinary: people,
  halal: people,
  vegetarian: people,
  other: people,
  packed: people,
  unlisted: heads,
  unlistedPacked: heads,
})
export type Diners = z.output<typeof diners>

/** Meals in numbers. `ordinary` includes those who are not on the list, so the portions add up to `total`. */
export type MealCounts = Record<Portion | "packed" | "unlisted" | "total", number>

/** What the office decides of a sitting. Instants are minutes since the epoch. */
export type SittingPlan = Interval & {
  readonly name: string
  readonly place: string
  readonly meetingId: string | null
  readonly style: MealStyle
  readonly audience: Audience
  /** Of its audience only these. Empty: all. */
  readonly categories: readonly Category[]
  /** Further diners who are on no list and in no receipt, and further packed meals. */
  readonly extra: number
  readonly extraPacked: number
  /** How many the buffet serves at a time. 0: all at once. */
  readonly waveSize: number
  /** Who comes in each wave: the keys of their parties (`partyKey`), with spaces between them. */
  readonly waves: readonly string[]
  /** 餐标: the price for one person. */
  readonly priceFen: number
  readonly note: string
}

/** 餐次, as it is stored. */
export type Sitting = SittingPlan & {
  readonly id: string
  readonly choices: ReadonlyMap<string, MealChoice>
  /** 报餐: what the kitchen was told. Null before that. */
  readonly ordered: Diners | null
  /** The order has been changed with a late change or from the coverage table, and the kitchen has to be told. */
  readonly amended: boolean
  /** How many ate, as entered afterwards. */
  readonly served: number | null
  readonly revision: number
}

/** A sitting with those who eat at it as things stand. Nobody eats at one whose meeting is cancelled. */
export type CountedSitting = Sitting & {
  readonly cancelled: boolean
  readonly diners: Diners
  readonly planned: MealCounts
}

/** What is known of the people beside their presence. People are participation ids. */
export type DinerFacts = {
  /** What each said of their diet: "halal", "vegetarian" or their own words. */
  readonly diets: ReadonlyMap<string, string>
  /** The drivers, helpers and companions who come with somebody. */
  readonly along: ReadonlyMap<string, number>
}

export type Wave = { readonly from: number; readonly parties: readonly string[]; readonly heads: number }

export type MealFacts = DinerFacts & {
  /** Earliest first. */
  readonly sittings: readonly CountedSitting[]
}
