import { mayReadOfficeDuty } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { type Actor, THE_PROGRAM } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { staffChoices } from "@/lib/session/tasks/queries/staff"
import type { Contingency } from "../schema"

/** The office's plans that hold in an event: those for which it has no plan of its own with the same title. */
export const officePlansIn = async (
  eventId: string,
  own: readonly Contingency[],
  tx: Tx = db(),
): Promise<Contingency[]> =>
  eventId === OFFICE_ID
    ? []
    : tx.contingencyPlan.findMany({
        where: { eventId: OFFICE_ID, title: { notIn: own.map(({ title }) => title) } },
        orderBy: { id: "asc" },
      })

/**
 * `officePlansIn` for a page or a paper, with a `nameOf` that knows their owners too. Door staff and people with a personal link do
 * not read the office's roster: for them the office stands in place of those names. Callers check that the actor works at the event.
 */
export async function withOfficePlans(
  actor: Actor,
  eventId: string,
  own: readonly Contingency[],
  nameInEvent: (id: string | null | undefined) => string,
): Promise<{ officePlans: Contingency[]; nameOf: typeof nameInEvent }> {
  const officePlans = await officePlansIn(eventId, own)
  const office = officePlans.length > 0 ? await eventFor(THE_PROGRAM, OFFICE_ID) : null
  if (!office) return { officePlans, nameOf: nameInEvent }
  const owners = new Set(officePlans.flatMap(({ ownerId, backupId }) => [ownerId ?? [], backupId ?? []].flat()))
  const nameInOffice = mayReadOfficeDuty(actor) ? (await staffChoices(OFFICE_ID)).nameOf : () => office.event.shortTitle
  return { officePlans, nameOf: (id) => (id && owners.has(id) ? nameInOffice(id) : nameInEvent(id)) }
}

/** Owner and backup of a plan of the office: their places on an event's list, and the office's own places of those who have none. */
export async function ownersIn(
  eventId: string,
  { ownerId, backupId }: Contingency,
  tx: Tx,
): Promise<{ inEvent: string[]; outside: string[] }> {
  const inEvent: string[] = []
  const outside: string[] = []
  for (const id of [ownerId ?? [], backupId ?? []].flat()) {
    const where = { eventId, person: { participations: { some: { id } } } }
    const place = await tx.participation.findFirst({ where, select: { id: true } })
    if (place) inEvent.push(place.id)
    else outside.push(id)
  }
  return { inEvent, outside }
}

/** For the facts: how many plans the office has. */
export const installation = (tx: Tx): Promise<number> => tx.contingencyPlan.count({ where: { eventId: OFFICE_ID } })
