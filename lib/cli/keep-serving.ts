import type { ChildProcess } from "node:child_process"
import { setTimeout as pause } from "node:timers/promises"
import { bilingual } from "@/lib/platform/operator-language"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { stopServing } from "./serve"

/** Times in milliseconds. */
type Patience = {
  /** How long to wait before the first, second, … start in a row; the last one holds for all further ones. */
  readonly waits: readonly number[]
  /** After running this long, a server that stops is started again as if for the first time. */
  readonly settled: number
  /** How often a running server is asked for an answer. */
  readonly every: number
  /** Unanswered questions in a row after which it is taken to hang. */
  readonly silences: number
}

const PATIENCE: Patience = { waits: [1000, 2000, 5000, 10_000, 30_000], settled: 60_000, every: 15_000, silences: 4 }

export type Keep = {
  readonly start: () => ChildProcess
  /** Resolves once the server answers; false when it ended first. The first start may give up by throwing. */
  readonly ready: (child: ChildProcess, isFirst: boolean) => Promise<boolean>
  /** Whether the server gives any answer, good or bad. */
  readonly answers: () => Promise<boolean>
  /** Called after the first start. */
  readonly onReady: () => Promise<void>
  /** Resolves when the operator wants everything to stop. */
  readonly signalled: Promise<void>
}

const nameOfEnd = ({ exitCode, signalCode }: ChildProcess): string => signalCode ?? `exit code ${exitCode}`

/** Waits until the server ends, and kills it when it has stopped answering. */
async function watch(child: ChildProcess, answers: Keep["answers"], patience: Patience): Promise<void> {
  let over = false
  const ended = new Promise<void>((resolve) => {
    const end = (): void => {
      over = true
      resolve()
    }
    child.once("exit", end)
    child.once("error", end)
    if (child.exitCode !== null || child.signalCode !== null) end()
  })
  for (let silences = 0; !over; ) {
    await Promise.race([ended, pause(patience.every, undefined, { ref: false })])
    if (over) break
    silences = (await answers()) ? 0 : silences + 1
    if (silences < patience.silences) continue
    console.error(
      bilingual(
        "网站长时间没有响应，即将重新启动。",
        "The web server has stopped answering and will be started again.",
        " ",
      ),
    )
    child.kill("SIGKILL")
    await ended
  }
}

/**
 * Runs the web server until `signalled`, and starts it again whenever it ends or hangs, after a wait that grows while it
 * keeps ending. Throws only when the very first start fails: what has run once can run again.
 */
export async function keepServing(keep: Keep, patience = PATIENCE): Promise<void> {
  let asked = false
  const signalled = keep.signalled.then(() => {
    asked = true
  })
  for (let starts = 0, inARow = 0; !asked; starts++) {
    const began = performance.now()
    const child = keep.start()
    // A failed spawn, e.g. at the process limit, would otherwise end the launcher.
    child.on("error", (error) => console.error(error.message))
    try {
      const up = await Promise.race([keep.ready(child, starts === 0), signalled.then(() => null)])
      if (up === false && starts === 0)
        throw new LauncherError("网站未能启动，原因见上。", "The web server did not start: see the reason above.")
      if (up && starts === 0) await keep.onReady()
      else if (up) console.error(bilingual("网站已恢复。", "The web server is back.", " "))
      if (up) await Promise.race([watch(child, keep.answers, patience), signalled])
    } finally {
      await stopServing(child)
    }
    if (asked) return
    inARow = performance.now() - began > patience.settled ? 0 : inARow + 1
    const wait = patience.waits[Math.min(Math.max(inARow - 1, 0), patience.waits.length - 1)] ?? 0
    const end = nameOfEnd(child)
    const seconds = wait / 1000
    console.error(
      bilingual(
        `网站意外停止（${end}），${seconds} 秒后重新启动。`,
        `The web server stopped (${end}); starting it again in ${seconds} s.`,
        " ",
      ),
    )
    await Promise.race([pause(wait), signalled])
  }
}
