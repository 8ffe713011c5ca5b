import path from "node:path"
import { Worker } from "node:worker_threads"
import { productRoot } from "@/lib/platform/root"
import type { ArrangeConflict } from "@/lib/schedule/arrangement/schema"
import type { LoopInput, LoopNews } from "./loop"

/** `trouble`: the meetings with a hard penalty. `conflict`: those that cannot be placed together; null when none were found in time. */
type Reasons = { trouble: readonly number[]; conflict: ArrangeConflict | null }
export type WorkerNews = LoopNews | Pick<Reasons, "trouble"> | Pick<Reasons, "conflict">

/** The reason for a hard penalty is sought for a quarter of the time given, or so many seconds if that is more. */
const EXPLAINING_SECONDS = 1

/** Processor time, so that a busy machine gives the same reason as an idle one. */
function usedSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}

/**
 * Runs the search in a worker thread. Ctrl+C (SIGINT) ends it early with the best plan so far; a second one ends the
 * command. `tell` receives improvements.
 */
export function runSearch(ask: LoopInput, tell: (news: LoopNews) => void): Promise<LoopNews & Reasons> {
  const stop = new Int32Array(new SharedArrayBuffer(4))
  const worker = new Worker(path.join(productRoot(), "lib/cli/arrange/worker.mjs"), { workerData: { ask, stop } })
  const interrupt = () => void Atomics.store(stop, 0, 1)
  process.once("SIGINT", interrupt)
  let watch: NodeJS.Timeout | undefined
  return new Promise<LoopNews & Reasons>((resolve, reject) => {
    let found: LoopNews | undefined
    let trouble: readonly number[] = []
    const end = (conflict: ArrangeConflict | null) => found && resolve({ ...found, trouble, conflict })
    worker.on("message", (news: WorkerNews) => {
      if ("conflict" in news) end(news.conflict)
      else if ("trouble" in news) {
        trouble = news.trouble
        const last = usedSeconds() + Math.max(EXPLAINING_SECONDS, ask.seconds / 4)
        watch = setInterval(() => usedSeconds() > last && end(null), 50)
      } else if (news.done) found = news
      else tell(news)
    })
    worker.once("error", reject)
    worker.once("exit", () => reject(new Error("the search ended without a plan")))
  }).finally(() => {
    clearInterval(watch)
    process.removeListener("SIGINT", interrupt)
    return worker.terminate()
  })
}
