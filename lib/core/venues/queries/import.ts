import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import { KEYS, type Preview } from "@/lib/core/imports/schema/preview"
import type { Actor } from "@/lib/kernel/actor"
import { type Encoded, encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, type Tx } from "@/lib/platform/db"
import { VENUES } from "../rules/import/list"
import { planVenues, type VenueWrites } from "../rules/import/plan"
import { canEditVenues } from "./access"
import { keptOfRooms, plainRooms, plainTravel } from "./rooms"

/** Compares a file with the venues as stored in `tx`. Refusals: not_allowed, and as `planImport`. */
export async function plannedVenues(tx: Tx, actor: Actor, input: ImportInput): Promise<Outcome<Planned<VenueWrites>>> {
  if (!(await canEditVenues(actor, tx))) return refuse({ code: "not_allowed" })
  const venues = await tx.venue.findMany()
  const known = {
    venues,
    defaultVenue: venues.find(({ name }) => name === input.answers?.[KEYS.defaultVenue])?.name,
    rooms: await plainRooms(tx),
    travel: await plainTravel(tx),
    kept: await keptOfRooms(actor, tx),
  }
  return planImport(tx, { list: VENUES, context: null, judge: (rows) => planVenues(rows, known) }, input)
}

/** What importing a file would do. Refuses as `plannedVenues`. */
export async function previewVenues(actor: Actor, input: ImportInput): Promise<Outcome<Preview>> {
  const planned = await plannedVenues(db(), actor, input)
  return planned.ok ? accept(planned.value.preview) : planned
}

/** The preview for the way to the browser. */
export const encodedVenuesPreview = async (actor: Actor, input: ImportInput): Promise<Outcome<Encoded<Preview>>> =>
  encodeOutcome(await previewVenues(actor, input))
