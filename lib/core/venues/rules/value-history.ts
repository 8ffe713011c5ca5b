/** A value with its earlier states, for undo. `tag`: the subject of the last change. */
export type ValueHistory<T> = { past: readonly T[]; present: T; future: readonly T[]; tag: string }

export const historyOf = <T>(first: T): ValueHistory<T> => ({ past: [], present: first, future: [], tag: "" })

/** Applies a change. Consecutive changes with the same `tag` (typing a name) form one undo step. */
export function changed<T>(now: ValueHistory<T>, value: T, tag: string): ValueHistory<T> {
  if (value === now.present) return now
  const same = tag !== "" && tag === now.tag
  return { past: same ? now.past : [...now.past, now.present], present: value, future: [], tag }
}

export function undone<T>(now: ValueHistory<T>): ValueHistory<T> {
  const [before] = now.past.slice(-1)
  if (now.past.length === 0) return now
  return { past: now.past.slice(0, -1), present: before as T, future: [now.present, ...now.future], tag: "" }
}

export function redone<T>(now: ValueHistory<T>): ValueHistory<T> {
  const [next, ...future] = now.future
  if (now.future.length === 0) return now
  return { past: [...now.past, now.present], present: next as T, future, tag: "" }
}
