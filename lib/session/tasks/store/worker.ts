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
import { placesWithTasks } from "../queries/tasks"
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

/** `workerIn`, which also admits a user who has tasks in an event of which they are no member. */
export async function taskWorkerIn(tx: Tx, actor: Actor, eventId: string): Promise<Outcome<EventWorker>> {
  const member = await workerIn(tx, actor, eventId)
  if (member.ok || actor.kind !== "user") return member
  const place = (await placesWithTasks(actor, tx))?.find((own) => own.eventId === eventId)
  if (!place) return member
  const access = await lockForDay(tx, THE_PROGRAM, eventId, maySeeEvent)
  return access.ok ? accept({ event: access.value.event, id: place.id, mayPlan: false }) : access
}
