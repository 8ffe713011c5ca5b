import { maySeeEvent } from "@/lib/core/events/policy"
import { eventOrOfficeFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { lockForDay } from "@/lib/core/events/store/lock"
import type { Actor } from "@/lib/kernel/actor"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { mayPlanTasks } from "../policy"
import { ownPlaceIn } from "../queries/staff"
/** Who somebody is in an event: `id` is their own place on the list or "", `plans` whether they plan the work of others. */
export type EventWorker = { readonly event: EventHead; readonly id: string; readonly mayPlan: boolean }

/** Locks the event for work that people do themselves, with an account or a personal link. Refuses as `lockForDay`. */
export async function workerIn(tx: Tx, actor: Actor, eventId: string): Promise<Outcome<EventWorker>> {
  const byLink = actor.kind === "delegate" && actor.eventId === eventId
  const access = await lockForDay(tx, byLink ? THE_PROGRAM : actor, eventId, maySeeEvent, eventOrOfficeFor)
  if (!access.ok) return access
  const { event, membership } = access.value
  return accept({ event, id: await ownPlaceIn(actor, eventId, tx), mayPlan: mayPlanTasks(actor, membership) })
}
