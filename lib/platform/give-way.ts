// Sending thousands of mails fills the main thread. Each of the hundreds of statements of a request would wait behind it, perhaps with the event locked.

import { setImmediate as nextTurn } from "node:timers/promises"
import { inTurn } from "./in-turn"
import { isInJob } from "./running-job"

/** While users wait, all jobs together take one step in so many milliseconds. */
const STEP_MS = 40

/** Jobs and requests may be in different bundles. */
const shared = globalThis as typeof globalThis & { huiwuWaiting?: { open: number; turns: ReturnType<typeof inTurn> } }
shared.huiwuWaiting ??= { open: 0, turns: inTurn() }
const requests = shared.huiwuWaiting

/** Jobs give way to a request until it is `answered`. */
export async function giveRightOfWay(answered: Promise<void>): Promise<void> {
  requests.open += 1
  await answered
  requests.open -= 1
}

/** Await it between the steps of long work. In a job that holds no lock, it slows the steps down while users wait. */
export function giveWay(): Promise<void> {
  if (requests.open === 0 || !isInJob()) return nextTurn()
  return requests.turns(() => (requests.open > 0 ? new Promise((end) => setTimeout(end, STEP_MS)) : nextTurn()))
}
