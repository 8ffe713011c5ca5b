import { z } from "zod"
import type { SeatName } from "@/lib/core/venues/schema/seat-name"
import { MATERIAL_LIMITS } from "../schema"

/** One entry at a door. Phones keep entries across releases: add fields, and remove none. */
export const copyDeed = z.object({
  kind: z.enum(["out", "back", "undoOut", "undoBack"]),
  /** Several: a whole delegation, of which those that need nothing are passed over. */
  numbers: z.array(z.number().int().min(1).max(MATERIAL_LIMITS.copies)).min(1).max(MATERIAL_LIMITS.copies),
  /** The name of whoever brings it back, where that was asked. */
  by: z.string().trim().max(40).default(""),
  /** The clerk has read the doubt about this return, and takes it all the same. */
  sure: z.boolean().default(false),
  door: z.string().trim().max(40).default(""),
})
export type CopyDeed = z.output<typeof copyDeed>

/** What the rules need of a copy. A spare one has no name. */
export type CopyStanding = {
  readonly number: number
  readonly name: string
  readonly out: boolean
  readonly back: boolean
}

/** Where somebody is found. `door`: the one nearest to their seat. */
export type Whereabouts = {
  readonly group: string
  readonly seat: SeatName | null
  readonly door: string
  /** What the register says. Null: they have not checked in. `leftAt` is in milliseconds. */
  readonly seen: { readonly leftAt: number | null; readonly door: string } | null
}

export type DeskCopy = CopyStanding & Whereabouts & { readonly phone: string }

/** All that the page at a door shows. `title` is "" for a secret paper. */
export type CopyDeskView = {
  readonly number: number
  readonly title: string
  readonly zone: string
  readonly doors: readonly string[]
  readonly copies: readonly DeskCopy[]
}
