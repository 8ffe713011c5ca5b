// Ends the process when a task has used too much processor time. It is a thread of its own, because such a task never yields.
import { isMainThread, parentPort, Worker } from "node:worker_threads"

const processorTime = () => {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/** Returns the function that runs `work` under a limit in milliseconds. One task runs at a time. */
export function startWatchdog() {
  const thread = new Worker(new URL(import.meta.url), { execArgv: [] })
  thread.unref()
  return async (limit, work) => {
    thread.postMessage({ limit, used: processorTime(), began: Date.now() })
    try {
      return await work()
    } finally {
      thread.postMessage(null)
    }
  }
}

let timer

function watch(task) {
  clearInterval(timer)
  if (!task) return
  const { limit, used, began } = task
  // Typst uses several processors at once, so the time on the clock must be over too.
  const isOver = () => Math.min(processorTime() - used, Date.now() - began) > limit
  timer = setInterval(() => isOver() && process.kill(process.pid, "SIGKILL"), limit / 100)
}

if (!isMainThread) parentPort.on("message", watch)
