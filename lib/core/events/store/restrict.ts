import { writeAudit } from "@/lib/core/audit/store"
import { officeShares } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { isVisit, type RestrictInput } from "../schema"
import { lockToRun } from "./running"

/**
 * Restricts an event to its members, or shares it with the office. Refusals: those of `lockToRun`, office_does_not_share, and
 * body_is_restricted for the meeting of a restricted body.
 */
export async function restrictEventIn(
  tx: Tx,
  actor: Actor,
  { eventId, restricted }: RestrictInput,
): Promise<Outcome<null>> {
  const locked = await lockToRun(tx, actor, eventId)
  if (!locked.ok) return locked
  if (isVisit(locked.value.event)) return refuse({ code: "no_such_event" })
  const { shared, body, title } = await tx.event.findUniqueOrThrow({
    where: { id: eventId },
    include: { body: true },
  })
  if (shared !== restricted) return accept(null)
  if (!restricted && !(await officeShares(tx))) return refuse({ code: "office_does_not_share" })
  if (!restricted && body && !body.shared) return refuse({ code: "body_is_restricted", name: body.name })
  await tx.event.update({ where: { id: eventId }, data: { shared: !restricted } })
  const subject = { kind: "event", id: eventId, title }
  await writeAudit(tx, actor, {
    eventId,
    action: "event.settings",
    subject,
    before: { shared },
    after: { shared: !restricted },
  })
  return accept(null)
}

/** `restrictEventIn` in a transaction of its own. */
export const restrictEvent = (actor: Actor, input: RestrictInput): Promise<Outcome<null>> =>
  inTransaction((tx) => restrictEventIn(tx, actor, input))
