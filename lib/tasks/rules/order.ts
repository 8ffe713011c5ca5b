import type { TaskRecord } from "../schema"

const due = ({ dueAt }: TaskRecord): number => (dueAt ? Date.parse(dueAt) : Number.MAX_SAFE_INTEGER)

/** By deadline, those without one last; then by position and priority. */
export const soonestFirst = <T extends TaskRecord>(tasks: readonly T[]): T[] =>
  [...tasks].sort(
    (a, b) => due(a) - due(b) || a.position - b.position || a.priority - b.priority || (a.id < b.id ? -1 : 1),
  )
