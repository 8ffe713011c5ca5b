import { Session } from "node:inspector/promises"
import { performance } from "node:perf_hooks"
import { repeat } from "./repeat"

/** The server rests when it was busy for less than RESTING of the last EVERY milliseconds. */
const EVERY = 10_000
const RESTING = 0.03
/** It is worth collecting when the process has grown by this much since the last time (bytes). */
const GROWN = 8 * 1024 * 1024

/** Collects as V8 does when memory is short: it also compacts and gives pages back. The session opens no port. */
async function collect(): Promise<void> {
  const session = new Session()
  session.connect()
  try {
    await session.post("HeapProfiler.collectGarbage")
  } finally {
    // Not from inside the inspector's own answer.
    setImmediate(() => session.disconnect())
  }
}

/**
 * Gives back memory when the server rests. Many readers at once leave hundreds of megabytes behind, which V8 collects only
 * when it needs more: on a machine that also has other work, they would be missing all night.
 */
export function collectWhenIdle(): void {
  let before = performance.eventLoopUtilization()
  let kept = process.memoryUsage.rss()
  repeat("idle_memory", EVERY, async () => {
    const resident = process.memoryUsage.rss()
    kept = Math.min(kept, resident)
    if (resident > kept + GROWN && performance.eventLoopUtilization(before).utilization < RESTING) {
      await collect()
      kept = process.memoryUsage.rss()
    }
    // What collecting took is not work of the server.
    before = performance.eventLoopUtilization()
  })
}
