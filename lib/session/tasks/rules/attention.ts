import { daysLater, midnightOf, type Zone } from "@/lib/kernel/zoned"
import type { CheckedTask } from "../schema"
import { isOverdue } from "./key-tasks"
import { isUnaccepted } from "./task"

/** Why a task needs whoever plans the event's work. Each is also a filter of the task list. */
export const ATTENTION_REASONS = ["overdue", "unownedSoon", "unconfirmed"] as const
export type AttentionReason = (typeof ATTENTION_REASONS)[number]

const DAYS_AHEAD = 3

/** A task is due soon if its deadline is no later than this. */
export const dueSoonLimit = (now: Date, zone: Zone): Date => daysLater(now, DAYS_AHEAD, zone)

/** The most pressing reason, so that no task is counted twice. */
export function findAttentionReason(
  task: CheckedTask & { readonly isMoot?: boolean },
  now: Date,
  zone: Zone,
): AttentionReason | null {
  if (task.status === "DONE" || task.isMoot) return null
  if (isOverdue(task, now)) return "overdue"
  if (task.ownerId === null) return task.dueAt && new Date(task.dueAt) <= dueSoonLimit(now, zone) ? "unownedSoon" : null
  return isUnaccepted(task, midnightOf(now, zone)) ? "unconfirmed" : null
}
