import { eventFor } from "@/lib/core/events/queries/access"
import { servingOffice } from "@/lib/core/events/queries/office"
import { type Assembly, eventTraits, usualEventType } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { OFFICE_ID } from "@/lib/core/events/schema"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { knownSearchKey } from "@/lib/core/people/queries/search-keys"
import { displayNames } from "@/lib/core/people/rules/display-names"
import type { Participant } from "@/lib/core/people/schema"
import type { Actor, DelegateActor } from "@/lib/kernel/actor"
import { actorId, THE_PROGRAM } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { db } from "@/lib/platform/db"
import { taskAssembly } from "../rules/task"

/** `unit` is the work group or delegation, and `post` the duty in it. */
type StaffChoice = Candidate & { readonly unit: string; readonly post: string }

/** `taskAssembly` by the event's id. */
export async function loadTaskAssembly(eventId: string, tx: Tx = db()): Promise<Assembly> {
  const access = await eventFor(THE_PROGRAM, eventId, tx)
  return access ? taskAssembly(access.event) : usualEventType()
}

/** True when the event's work is done by its staff rather than by any participant. */
export async function hasSecretariat(eventId: string, tx: Tx = db()): Promise<boolean> {
  const access = await eventFor(THE_PROGRAM, eventId, tx)
  return access === null || eventTraits(access.event).hasSecretariat
}

/** Whom forms offer. `leaders` has the staff, everybody with a rank, and `named`. Callers check permissions. */
export async function staffChoices(eventId: string, named: readonly (string | null)[] = [], tx: Tx = db()) {
  const ids = [...new Set(named.flatMap((id) => id ?? []))]
  const staffOnly = await hasSecretariat(eventId, tx)
  const wanted = await tx.participation.findMany({
    where: {
      eventId,
      person: { isPlaceholder: false },
      OR: [
        { id: { in: ids } },
        { ...ON_LIST, OR: staffOnly ? [{ category: "STAFF" }, { rank: { not: null } }] : undefined },
      ],
    },
    select: { id: true },
  })
  const people = await participantsOf(
    eventId,
    tx,
    wanted.map(({ id }) => id),
  )
  const names = displayNames(people)
  const nameOf = (id: string | null | undefined): string => names.get(id ?? "") ?? ""
  const choice = ({ id, name, groupName, duty }: Participant): StaffChoice => ({
    id,
    name: nameOf(id),
    unit: groupName,
    post: duty,
    searchKey: knownSearchKey(name),
  })
  return {
    nameOf,
    staff: [
      ...people.filter(({ category }) => category === "STAFF"),
      ...people.filter(({ category }) => !staffOnly && category !== "STAFF"),
    ].map(choice),
    leaders: people.map(choice),
  }
}

/** The actor's own place on the list of an event, as a participation id; "" when they have none. */
export async function ownPlaceIn(actor: Actor, eventId: string, tx: Tx = db()): Promise<string> {
  if (actor.kind === "delegate") return actor.eventId === eventId ? actor.participationId : ""
  const place = await tx.participation.findFirst({
    where: { eventId, person: { users: { some: { id: actorId(actor) } } } },
    select: { id: true },
  })
  return place?.id ?? ""
}

/** The event of somebody with a personal link who works there: staff, and leaders who keep duty. Null for everybody else. */
export async function eventOfHelper(
  { participationId: id, eventId }: DelegateActor,
  tx: Tx = db(),
): Promise<EventHead | null> {
  const working =
    eventId === OFFICE_ID ? servingOffice() : { OR: [{ category: "STAFF" as const }, { shifts: { some: {} } }] }
  const works = await tx.participation.count({ where: { id, ...working } })
  return works > 0 ? ((await eventFor(THE_PROGRAM, eventId, tx))?.event ?? null) : null
}
