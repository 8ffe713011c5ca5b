import type { Constraint } from "./constraint"
import type { PartyLinks, TableFinding, TablePerson, TableSettings } from "./table"

/** What the floor plan shows of a guest beyond the name. `meal`, `diet` and `wheelchair` are missing for readers who may not see needs. */
export type GuestMarks = PartyLinks & {
  readonly id: string
  /** The table that the guest list names. */
  readonly table?: string
  readonly meal?: string
  readonly diet?: string
  readonly wheelchair?: true
}

/** The data of the floor plan's page, in addition to the plan. */
export type FloorData = {
  readonly settings: TableSettings
  readonly guests: readonly GuestMarks[]
  /** The user may say who is whose partner. */
  readonly maySetPartners: boolean
  /** Null for users who may only view the plan. `seen`: the digest to save the list with. */
  readonly rules: {
    readonly list: readonly Constraint[]
    readonly seen: string
    readonly brokenIds: readonly string[]
  } | null
  /** The room's named layouts. `maySave`: the user may add to them. */
  readonly layouts: {
    readonly named: readonly { id: string; name: string; seats: number }[]
    readonly maySave: boolean
  }
  /** Hosts, diets and their problems; only at the banquet of a congress. */
  readonly banquet: {
    readonly people: readonly TablePerson[]
    readonly knowsDiets: boolean
    readonly findings: readonly TableFinding[]
  } | null
}
