import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import type { Category } from "@/lib/core/people/schema"
import type { ListValue } from "@/lib/kernel/sentence"
import type { TableWeight } from "./table-problem"

export const DIETS = ["halal", "vegetarian"] as const
export type Diet = (typeof DIETS)[number]

const tableId = z.string().min(1).max(60)
const person = idInput.nullable().default(null)

/**
 * The office's decisions about the tables of one plan. Stored with the plan's
 * settings.
 */
export const tableSettings = z.object({
  /** Tables for a diet. Nobody else sits at a halal table. */
  diets: z
    .array(z.object({ tableId, diet: z.enum(DIETS) }))
    .max(500)
    .default([]),
  /** Tables at which only the people of one group, or of one organisation, are seated. */
  reserved: z
    .array(
      z.object({
        tableId,
        for: z.union([z.object({ groupId: idInput }), z.object({ unit: z.string().min(1).max(400) })]),
      }),
    )
    .max(500)
    .optional(),
  /**
   * 主陪, 副主陪 and the guests of the main table, the guest of honour first. Always named by the office, never guessed
   * from titles.
   */
  host: person,
  deputyHost: person,
  guests: z.array(idInput).max(60).default([]),
  /** 桌长: people who can host another table; empty = heads and deputy heads of delegations. */
  tableHosts: z.array(idInput).max(500).default([]),
  /** Whether every table must have a host, should have one, or need not. */
  hostEach: z.enum(["must", "wish", "no"]).default("wish"),
  delegations: z.enum(["whole", "mixed", "free"]).default("whole"),
  delegationWeight: z.number().int().min(1).max(100).default(10),
  /** Fewest people at a table in use; 0 = no minimum. */
  least: z.number().int().min(0).max(30).default(6),
  /** The weight of keeping people at their current table; 0 = none. */
  stay: z.number().int().min(0).max(100).default(0),
})
export type TableSettings = z.output<typeof tableSettings>

export const tableSettingsInput = z.object({ eventId: idInput, planId: idInput, tables: tableSettings })
export type TableSettingsInput = z.output<typeof tableSettingsInput>

/** What joins somebody to a party. Only `partiesOf` interprets it. */
export type PartyLinks = { readonly guestOfId?: string; readonly partnerId?: string }

/** A guest, as needed for arranging tables. `diet` is "" for readers who may not see needs. */
export type TablePerson = PartyLinks & {
  id: string
  name: string
  category: Category
  groupId: string | null
  /** 团长 or 副团长 of a delegation. */
  leads: boolean
  rank: number | null
  diet: "" | Diet
}

/** A requirement of the plan that applies to tables, with its people and tables by name. */
export type TableWish = {
  id: string
  kind: "together" | "apart" | "only" | "never"
  weight: TableWeight
  people: readonly string[]
  /** For "only" and "never". */
  tables: readonly string[]
  note: string
}

/**
 * Why a plan cannot fulfil everything. Texts are messages `tables.findings.<code>`. `wishes`: the requirements
 * concerned.
 */
export type TableFinding = { wishes: readonly string[] } & (
  | { code: "no_tables" }
  | { code: "too_many_guests"; guests: number; seats: number }
  | { code: "together_too_many"; names: ListValue; people: number; seats: number }
  | { code: "together_and_apart"; name: string; other: string }
  | { code: "together_no_table"; names: ListValue }
  | { code: "apart_too_few_tables"; names: ListValue; people: number; tables: number }
  | { code: "nowhere"; name: string }
  | { code: "diet_without_table"; diet: Diet; people: number }
  | { code: "diet_too_small"; diet: Diet; people: number; seats: number }
  | { code: "diet_on_main"; table: string }
  | { code: "diet_at_main"; diet: Diet; names: ListValue }
  | { code: "no_such_table"; table: string }
  | { code: "locked_on_blocked"; name: string }
  | { code: "main_without_table" }
  | { code: "main_empty"; table: string }
  | { code: "main_without_host"; name: string }
  | { code: "main_too_small"; people: number; seats: number }
  | { code: "main_twice"; name: string }
  | { code: "main_not_attending"; people: number }
)
