import { writeAudit } from "@/lib/core/audit/store"
import { officeShares } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { mayCreateEvent } from "../policy"
import { initialSettings } from "../rules/assembly"
import { type DaysRefusal, decideDays } from "../rules/days"
import type { EventDetails, EventSettings } from "../schema"

export type CreateEventRefusal = { readonly code: "not_allowed" } | DaysRefusal

/** Whether a new event is shared. The copy of a restricted event is restricted too. */
export const isCopyShared = async (tx: Tx, sourceId: string): Promise<boolean> =>
  (await officeShares(tx)) && (await tx.event.count({ where: { id: sourceId, shared: false } })) === 0

async function insertEvent(tx: Tx, actor: Actor, details: EventDetails, settings: EventSettings, venueId?: string) {
  const shortTitle = details.shortTitle || details.title.slice(0, 40)
  const members = actor.kind === "user" ? { create: { userId: actor.id } } : undefined
  const shared = await officeShares(tx)
  const event = await tx.event.create({
    data: { ...details, shortTitle, settings, members, shared, venueId, createdAt: clock.now() },
  })
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "event.create",
    subject: { kind: "event", id: event.id, title: event.title },
    after: { ...details, shortTitle },
  })
  return event
}

/** Creates an event with the given settings (or the defaults). Its creator becomes the first member. */
export async function createEvent(
  actor: Actor,
  details: EventDetails,
  settings: EventSettings = initialSettings(),
  /** Finds or creates its venue. */
  findVenue?: (tx: Tx) => Promise<string | undefined>,
): Promise<Outcome<{ eventId: string }, CreateEventRefusal>> {
  if (!mayCreateEvent(actor)) return refuse({ code: "not_allowed" })
  const days = decideDays(details.startsOn, details.endsOn)
  if (!days.ok) return days
  return inTransaction(async (tx) => {
    const event = await insertEvent(tx, actor, details, settings, await findVenue?.(tx))
    return accept({ eventId: event.id })
  })
}
