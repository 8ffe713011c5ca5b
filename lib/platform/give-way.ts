// Sending thousands of mails fills the main thread. Each of the hundreds of statements of a user's write would wait behind it, with the event locked.

import { setImmediate as nextTurn, setTimeout as pause } from "node:timers/promises"
import { inTurn } from "./in-turn"
import { isInJob } from "./running-job"

/** While users write, all jobs together take one step in so many milliseconds. */
const STEP_MS = 40

/** Jobs and requests are in different bundles. */
const shared = globalThis as typeof globalThis & { huiwuWrites?: { open: number; turns: ReturnType<typeof inTurn> } }
shared.huiwuWrites ??= { open: 0, turns: inTurn() }
const writes = shared.huiwuWrites

/** Runs a write, to which jobs give way unless it is a job's own. */
export async function withRightOfWay<T>(write: () => Promise<T>): Promise<T> {
  if (isInJob()) return write()
  writes.open += 1
  try {
    return await write()
  } finally {
    writes.open -= 1
  }
}

/** Await it between the steps of long work. In a job that holds no lock, it slows the steps down while users write. */
export function giveWay(): Promise<void> {
  if (writes.open === 0 || !isInJob()) return nextTurn()
  return writes.turns(() => (writes.open > 0 ? pause(STEP_MS) : nextTurn()))
}
