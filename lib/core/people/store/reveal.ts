import { type HandedOut, recordHandOutOnce } from "@/lib/core/audit/store"
import { maySeePersonalData } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"

/** What the audit log keeps of a look at somebody's whole number. `id`: of their participation. */
export const lookAtPhone = (eventId: string, id: string, name: string): HandedOut => ({
  eventId,
  action: "people.reveal",
  subject: { kind: "participation", id, title: name },
  people: [id],
  version: null,
})

export type RevealRefusal = { readonly code: "no_such_person" }

/** The phone number and e-mail address of one person, and a record of who looked at it. Refuses `no_such_person` also when the actor may not see it. */
export async function revealPhone(
  actor: Actor,
  { eventId, id }: { eventId: string; id: string },
  now: Date,
): Promise<Outcome<{ phone: string; email: string }, RevealRefusal>> {
  const access = await eventFor(actor, eventId)
  if (!access || !maySeePersonalData(actor, access.membership)) return refuse({ code: "no_such_person" })
  const found = await db().participation.findFirst({
    where: { id, eventId },
    select: { person: { select: { name: true, phone: true, email: true } } },
  })
  if (!found) return refuse({ code: "no_such_person" })
  const { name, phone, email } = found.person
  await recordHandOutOnce(actor, lookAtPhone(eventId, id, name), now)
  return accept({ phone, email })
}
