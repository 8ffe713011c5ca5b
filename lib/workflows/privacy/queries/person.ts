import { answersFor } from "@/lib/core/directory/queries/person"
import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, type Tx } from "@/lib/platform/db"
import { mayAnswerForPerson } from "../policy"
import type { PersonInput } from "../schema"

export type WholePerson = {
  readonly personId: string
  readonly name: string
  /** Of all events. */
  readonly participations: readonly { readonly id: string; readonly eventId: string }[]
}

export type PersonRefusal =
  | { readonly code: "no_such_person" }
  | { readonly code: "not_allowed" }
  | { readonly code: "details_elsewhere"; readonly name: string }

/**
 * A person of an event with everything they take part in. Refuses `details_elsewhere` when other events or bodies use the
 * person and the actor does not run them.
 */
export async function wholePersonFor(
  actor: Actor,
  { eventId, participationId }: PersonInput,
  tx: Tx = db(),
): Promise<Outcome<WholePerson, PersonRefusal>> {
  const access = await eventFor(actor, eventId, tx)
  const found =
    access && (await tx.participation.findFirst({ where: { id: participationId, eventId }, include: { person: true } }))
  if (!access || !found) return refuse({ code: "no_such_person" })
  if (!mayAnswerForPerson(actor, access.membership)) return refuse({ code: "not_allowed" })
  const { personId, person } = found
  const participations = await tx.participation.findMany({
    where: { personId },
    select: { id: true, eventId: true },
    orderBy: { id: "asc" },
  })
  for (const { eventId: other } of participations) {
    const elsewhere = await eventFor(actor, other, tx)
    if (!elsewhere || !mayAnswerForPerson(actor, elsewhere.membership))
      return refuse({ code: "details_elsewhere", name: person.name })
  }
  if (!(await answersFor(actor, [personId], tx))) return refuse({ code: "details_elsewhere", name: person.name })
  return accept({ personId, name: person.name, participations })
}
