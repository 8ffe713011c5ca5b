import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { db, type Tx } from "@/lib/platform/db"
import type { PeoplePart } from "../facts"
import { mayLodge, mayReadLodging, maySeeBedNeeds } from "../policy"
import { type Misfits, misfitsOf } from "../rules/misfits"
import { type Proposal, proposeAllocation } from "../rules/propose"
import { type Situation, situationOf, tonightOf } from "../rules/situation"
import type { KeptOfLodging, Lodging } from "../schema"
import type { AllocationScope } from "../schema/inputs"
import { keptOfLodging } from "./kept"
import { lodgingOf } from "./lodging"

export type LodgingState = { readonly lodging: Lodging & PeoplePart; readonly situation: Situation }

/** The lodging of an event as it stands now. Callers check permissions. */
export async function lodgingState(event: EventHead, now: Date, tx: Tx = db()): Promise<LodgingState> {
  const lodging = await lodgingOf(event, tx)
  return { lodging, situation: situationOf(lodging, lodging.participants, tonightOf(now, event.zone)) }
}

export type LodgingPageData = LodgingState & {
  readonly event: EventHead
  readonly mayEdit: boolean
  readonly kept: KeptOfLodging
}

/** Null when the actor may not see it. Kept columns, and who needs a step-free room, are left out for those who may not know. */
export async function lodgingFor(actor: Actor, eventId: string, now: Date): Promise<LodgingPageData | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadLodging(actor, access.membership)) return null
  const { event, membership } = access
  const whole = await lodgingOf(event)
  const lodging = maySeeBedNeeds(actor, membership)
    ? whole
    : { ...whole, needs: whole.needs.map((need) => ({ ...need, stepFree: false })) }
  const situation = situationOf(lodging, lodging.participants, tonightOf(now, event.zone))
  const kept = maySeeBedNeeds(actor, membership) ? await keptOfLodging(eventId) : { rooms: new Map(), needs: new Map() }
  return { event, lodging, situation, kept, mayEdit: mayLodge(actor, membership) }
}

/** Whose nights do not fit the event's days and meetings. Callers check permissions. */
export async function misfitsIn(
  { event, lodging, situation }: LodgingState & { readonly event: EventHead },
  now: Date,
  tx: Tx = db(),
): Promise<Misfits> {
  return misfitsOf(situation, event, { ...lodging, meetings: await meetingPlansOf(event.id, tx) }, toMinutes(now))
}

/** What automatic allocation would do. Callers check permissions. */
export const allocationProposal = async (event: EventHead, scope: AllocationScope, now: Date): Promise<Proposal> =>
  proposeAllocation((await lodgingState(event, now)).situation, scope)

/** The hotels of the other events that the actor sees, the latest event first. */
export async function hotelsElsewhere(
  actor: Actor,
  eventId: string,
): Promise<{ id: string; name: string; event: string }[]> {
  if (actor.kind !== "user") return []
  const seen = actor.role === "ADMINISTRATOR" ? {} : { members: { some: { userId: actor.id } } }
  const hotels = await db().hotel.findMany({
    where: { eventId: { not: eventId }, event: seen },
    select: { id: true, name: true, event: { select: { shortTitle: true } } },
    orderBy: [{ event: { startsOn: "desc" } }, { name: "asc" }],
    take: 50,
  })
  return hotels.map(({ id, name, event }) => ({ id, name, event: event.shortTitle }))
}
