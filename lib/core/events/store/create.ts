import { writeAudit } from "@/lib/core/audit/store"
import { officeShares } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { mayCreateEvent, mayRunEvent } from "../policy"
import { eventFor } from "../queries/access"
import { type DaysRefusal, decideDays } from "../rules/days"
import { nextSettings, nextShortTitle } from "../rules/next-session"
import { type CopyEvent, type EventDetails, type EventSettings, eventSettings } from "../schema"
import { keepCheckers } from "./members"
import type { RunRefusal } from "./running"

export type CreateEventRefusal = { readonly code: "not_allowed" } | DaysRefusal

/** Whether a new event is shared. The copy of a restricted event is restricted too. */
export const isCopyShared = async (tx: Tx, sourceId: string): Promise<boolean> =>
  (await officeShares(tx)) && (await tx.event.count({ where: { id: sourceId, shared: false } })) === 0

async function insertEvent(
  tx: Tx,
  actor: Actor,
  details: EventDetails,
  settings: EventSettings,
  source?: { id: string; title: string },
) {
  const copiedFrom = source?.title
  const shortTitle = details.shortTitle || details.title.slice(0, 40)
  const members = actor.kind === "user" ? { create: { userId: actor.id } } : undefined
  const shared = await isCopyShared(tx, source?.id ?? "")
  const event = await tx.event.create({ data: { ...details, shortTitle, settings, members, shared } })
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: copiedFrom ? "event.copy" : "event.create",
    subject: { kind: "event", id: event.id, title: event.title },
    after: { ...details, shortTitle, ...(copiedFrom ? { copiedFrom } : {}) },
  })
  return event
}

/** Creates an event with the given settings (or the defaults). Its creator becomes the first member. */
export async function createEvent(
  actor: Actor,
  details: EventDetails,
  settings: EventSettings = eventSettings.parse({}),
): Promise<Outcome<{ eventId: string }, CreateEventRefusal>> {
  if (!mayCreateEvent(actor)) return refuse({ code: "not_allowed" })
  const days = decideDays(details.startsOn, details.endsOn)
  if (!days.ok) return days
  return inTransaction(async (tx) => accept({ eventId: (await insertEvent(tx, actor, details, settings)).id }))
}

/** Creates an event with the settings, groups and checkers of another one, without its people and meetings. */
export async function copyEvent(
  actor: Actor,
  input: CopyEvent,
): Promise<Outcome<{ eventId: string }, CreateEventRefusal | RunRefusal>> {
  const days = decideDays(input.startsOn, input.endsOn)
  if (!days.ok) return days
  return inTransaction(async (tx) => {
    const source = await eventFor(actor, input.eventId, tx)
    if (!source) return refuse({ code: "no_such_event" })
    if (!mayCreateEvent(actor) || !mayRunEvent(actor, source.membership)) return refuse({ code: "not_allowed" })
    const { title, startsOn, endsOn } = input
    const details = {
      title,
      shortTitle: nextShortTitle(source.event, title),
      startsOn,
      endsOn,
      zone: source.event.zone,
    }
    // Spellings belong to the people of the old event, who are not copied.
    const settings = { ...nextSettings(source.event.settings, title), sortAs: {} }
    const event = await insertEvent(tx, actor, details, settings, source.event)
    await keepCheckers(tx, actor, input.eventId, event.id)
    const groups = await tx.group.findMany({ where: { eventId: input.eventId }, orderBy: { position: "asc" } })
    await tx.group.createMany({ data: groups.map(({ id: _, ...group }) => ({ ...group, eventId: event.id })) })
    return accept({ eventId: event.id })
  })
}
