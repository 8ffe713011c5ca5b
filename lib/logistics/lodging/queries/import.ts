import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import type { Preview } from "@/lib/core/imports/schema/preview"
import type { Participant } from "@/lib/core/people/schema"
import { isHere, occasionsOfEvent } from "@/lib/core/presence/rules/is-here"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { LOCALES } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { whenReader } from "@/lib/kernel/sheets/time-cells"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayLodge } from "../policy"
import { GUESTS } from "../rules/import/guests"
import { type ImportWrites, planRooms } from "../rules/import/plan"
import { planGuests } from "../rules/import/plan-guests"
import { HOTEL_ROOMS } from "../rules/import/rooms"
import type { LodgingImport } from "../schema/inputs"
import { groupNamer } from "./group-name"
import { keptOfLodging } from "./kept"
import { type LodgingState, lodgingState } from "./page-data"

export type LodgingFile = ImportInput & { readonly eventId: string; readonly what: LodgingImport }

/** Compares a file with the event's lodging. Refuses as `planImport`. */
export async function plannedImport(
  tx: Tx,
  { event, lodging, situation }: LodgingState & { readonly event: EventHead },
  input: LodgingFile,
): Promise<Outcome<Planned<ImportWrites>>> {
  const days = occasionsOfEvent(event, [])
  const neverHere = [...lodging.presence.keys()].filter(
    (id) => !isHere(lodging.presence, id, days) && !situation.lodgers.get(id)?.need,
  )
  const namers = LOCALES.map(groupNamer)
  const now = {
    event,
    lodging,
    situation,
    kept: await keptOfLodging(event.id, tx),
    participants: lodging.participants,
    away: new Set(neverHere),
    unnamedHotel: wordsFor(officeLocale(), "lodging")("hotel"),
    exportedGroups: (person: Participant) => namers.map((groupOf) => groupOf(person)),
  }
  const context = { today: situation.tonight, when: whenReader(), event, seen: {} }
  return input.what === "rooms"
    ? planImport(tx, { list: HOTEL_ROOMS, context, judge: (rows) => planRooms(rows, now) }, input)
    : planImport(tx, { list: GUESTS, context, judge: (rows) => planGuests(rows, context, now) }, input)
}

/** Writes and keeps nothing. Refusals: no_such_event, not_allowed, and as `planImport`. */
export async function previewLodgingFile(actor: Actor, input: LodgingFile, now: Date): Promise<Outcome<Preview>> {
  const access = await eventFor(actor, input.eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayLodge(actor, access.membership)) return refuse({ code: "not_allowed" })
  const planned = await plannedImport(db(), { ...access, ...(await lodgingState(access.event, now)) }, input)
  return planned.ok ? accept(planned.value.preview) : planned
}

/** The preview for the way to the browser. */
export const encodedPreview = async (...input: Parameters<typeof previewLodgingFile>) =>
  encodeOutcome(await previewLodgingFile(...input))
