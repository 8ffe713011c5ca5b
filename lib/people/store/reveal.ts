import { recordHandOut } from "@/lib/audit/store"
import { maySeePersonalData } from "@/lib/events/policy"
import { eventFor } from "@/lib/events/queries/access"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"

/** Somebody who looks again within this time (milliseconds) is not recorded again. */
const SAME_LOOK = 60 * 60_000

export type RevealRefusal = { readonly code: "no_such_person" }

/** The phone number of one person, and a record of who looked at it. Refuses `no_such_person` also when the actor may not see it. */
export async function revealPhone(
  actor: Actor,
  { eventId, id }: { eventId: string; id: string },
  now: Date,
): Promise<Outcome<{ phone: string }, RevealRefusal>> {
  const access = await eventFor(actor, eventId)
  if (!access || !maySeePersonalData(actor, access.membership)) return refuse({ code: "no_such_person" })
  const found = await db().participation.findFirst({
    where: { id, eventId },
    select: { person: { select: { name: true, phone: true } } },
  })
  if (!found) return refuse({ code: "no_such_person" })
  const { name, phone } = found.person
  const subject = { kind: "participation", id, title: name }
  const seen = await db().auditEntry.findFirst({
    where: {
      subjectKind: subject.kind,
      subjectId: id,
      action: "people.reveal",
      actorId: actorId(actor),
      at: { gt: new Date(now.getTime() - SAME_LOOK) },
    },
    select: { id: true },
  })
  if (!seen) await recordHandOut(actor, { eventId, action: "people.reveal", subject, people: [id], version: null })
  return accept({ phone })
}
