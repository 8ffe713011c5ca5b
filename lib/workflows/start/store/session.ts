import { eventFor } from "@/lib/core/events/queries/access"
import { sessionIn, usualSettings } from "@/lib/core/events/rules/next-session"
import type { EventSettings } from "@/lib/core/events/schema"
import { createEvent } from "@/lib/core/events/store/create"
import { updateSettings } from "@/lib/core/events/store/update"
import { openVenues } from "@/lib/core/venues/store/open"
import { venueNamed } from "@/lib/core/venues/store/venue"
import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import type { OrdinalInput, SessionInput } from "../schema"

type Ordinal = Pick<EventSettings, "term" | "sessionOfTerm">

const withOrdinal = (settings: EventSettings, { term, sessionOfTerm }: Ordinal): EventSettings => ({
  ...settings,
  term,
  sessionOfTerm,
  sessionsInTerm: Math.max(settings.sessionsInTerm, sessionOfTerm),
})

/** Creates an event whose term and ordinal are read from its name, and its venue if that is new. Refusals: those of createEvent. */
export async function createSession(
  actor: Actor,
  { eventType, venue, ...details }: SessionInput,
): Promise<Outcome<{ eventId: string }>> {
  const usual = usualSettings(details.title, eventType)
  return createEvent(actor, details, withOrdinal(usual, sessionIn(details.title) ?? usual), async (tx) => {
    if (!venue) return undefined
    // A venue of that name that exists already stays as it is.
    if ((await openVenues(tx, actor)).ok) return venueNamed(tx, actor, venue.name, venue.address)
    return (await tx.venue.findUnique({ where: { name: venue.name } }))?.id
  })
}

/** Changes the term and the ordinal, and no other setting. Refusals: those of updateSettings. */
export async function saveOrdinal(actor: Actor, input: OrdinalInput): Promise<Outcome<{ eventId: string }>> {
  const access = await eventFor(actor, input.eventId)
  if (!access) return refuse({ code: "no_such_event" })
  return updateSettings(actor, input.eventId, withOrdinal(access.event.settings, input))
}
