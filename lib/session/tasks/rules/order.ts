import { oncePer } from "@/lib/kernel/recent"
import type { TaskRecord } from "../schema"

/** The deadline of a task in minutes since the epoch; null without one. */
export const dueOf = oncePer(({ dueAt }: TaskRecord): number | null => (dueAt ? Date.parse(dueAt) / 60_000 : null))

const due = (task: TaskRecord): number => dueOf(task) ?? Number.MAX_SAFE_INTEGER

/** By deadline, those without one last; then by position and priority. */
export const soonestFirst = <T extends TaskRecord>(tasks: readonly T[]): T[] =>
  [...tasks].sort(
    (a, b) => due(a) - due(b) || a.position - b.position || a.priority - b.priority || (a.id < b.id ? -1 : 1),
  )
