import type { Finder } from "./finder"

/**
 * How many of the required people are free in each step of [from, to). A person who is busy for any minute of a step is
 * not free in it. Meetings inside or around the requesting one do not count.
 */
export function availability({ classes, ask }: Finder, from: number, to: number, step: number): Int32Array {
  const free = new Int32Array(Math.max(0, Math.ceil((to - from) / step))).fill(ask.required.length)
  for (const peopleClass of classes) {
    if (peopleClass.required === 0) continue
    let done = 0
    for (let i = 0; i < peopleClass.from.length; i += 1) {
      if (peopleClass.related[i] === 1) continue
      // In order of start. Steps that are already counted are not counted twice.
      const first = Math.max(done, Math.floor(((peopleClass.from[i] as number) - from) / step))
      const end = Math.min(free.length, Math.ceil(((peopleClass.to[i] as number) - from) / step))
      for (let at = Math.max(0, first); at < end; at += 1) free[at] = (free[at] as number) - peopleClass.required
      done = Math.max(done, end)
    }
  }
  return free
}

/** Consecutive steps with the same number: `free` people in [from, to). */
export type Run = { from: number; to: number; free: number }

export function runsOf(free: Int32Array, from: number, step: number): Run[] {
  const runs: Run[] = []
  free.forEach((count, i) => {
    const last = runs[runs.length - 1]
    const end = from + (i + 1) * step
    if (last && last.free === count) last.to = end
    else runs.push({ from: from + i * step, to: end, free: count })
  })
  return runs
}
