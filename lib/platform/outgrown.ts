import { totalmem } from "node:os"
import { log } from "./log"

const MB = 2 ** 20
/** How often the memory is read (milliseconds). */
const EVERY = 60_000
/** The limit has to be exceeded this many times in a row: a single large import may. */
const READINGS = 5

/** Half of the machine, at most 2 GB: several times what two hundred readers at once take. */
const standardLimit = (): number => Math.min(2048, Math.floor(totalmem() / MB / 2))

/**
 * Ends the web server in order when it has held more than HUIWU_MEMORY megabytes for minutes. Its launcher starts it
 * again within seconds, before the machine runs out of memory and ends something in the middle.
 */
export function leaveWhenOutgrown(): void {
  const limit = Number(process.env.HUIWU_MEMORY) || standardLimit()
  let over = 0
  const timer = setInterval(() => {
    const resident = Math.round(process.memoryUsage.rss() / MB)
    over = resident > limit ? over + 1 : 0
    if (over !== READINGS) return
    log.warn("memory.outgrown", { held: resident, limit })
    process.kill(process.pid, "SIGTERM")
  }, EVERY)
  timer.unref()
}
