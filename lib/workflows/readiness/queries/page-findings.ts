import { mayReadFindings, mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { MendPage } from "@/lib/core/findings/schema"
import type { Actor } from "@/lib/kernel/actor"
import { findingStream } from "./stream"

/** The findings that are fixed on these pages of an event. Null when the actor may not see them. */
export async function findingsOfPages(actor: Actor, eventId: string, pages: readonly MendPage[]) {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadFindings(actor)) return null
  const { event, membership } = access
  const { findings } = await findingStream(event)
  return {
    event,
    mayWaive: mayRunEvent(actor, membership),
    findings: findings.filter(({ mendedAt }) => pages.includes(mendedAt)),
  }
}
