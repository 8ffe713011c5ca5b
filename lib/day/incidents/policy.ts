import type { Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { mayPlanTasks } from "@/lib/session/tasks/policy"

/** Logs and photographs can tell of somebody's health. Those who plan tasks read all of them, others only what they handle. */
export const mayReadAllLogs = (actor: Actor, membership: Membership): boolean => mayPlanTasks(actor, membership)
