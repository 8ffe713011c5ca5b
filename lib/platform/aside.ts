import { availableParallelism } from "node:os"
import path from "node:path"
import type { Tinypool } from "tinypool"
import { isForPrograms } from "@/lib/kernel/for-programs"
import { type Unreadable, UnreadableRecord } from "@/lib/kernel/frozen"
import { officeProfile } from "@/lib/kernel/office-profile"
import { fairTurns } from "./aside/fair-turns"
import type { Tasks } from "./aside/tasks"
import { Undone } from "./aside/undone"
import { asker, asking } from "./asker"
import { clockAhead } from "./clock"
import { HANGS_AFTER } from "./hangs"
import { log, reasonOf } from "./log"
import { productRoot } from "./root"

/** A process that has nothing to do ends after this time and gives back its memory (milliseconds). */
const IDLE = 20_000
/** A task that has used more processor time is ended, with its process. Waiting for a busy machine does not count (milliseconds). */
export const LONGEST = 120_000
/** Tasks of one user that may wait; further ones are refused at once. */
export const WAITING = 20
/** Tasks that run at once. One place is always kept for other users. */
const AT_ONCE = Math.max(2, availableParallelism() - 1)

type Pool = { readonly run: Tinypool["run"]; readonly turns: ReturnType<typeof fairTurns> }
const shared = globalThis as typeof globalThis & { huiwuAside?: Promise<Pool>; huiwuAsideTasks?: number }

/** How many tasks run or wait. */
export const asideTasks = (): number => shared.huiwuAsideTasks ?? 0

async function start(): Promise<Pool> {
  const { Tinypool } = await import("tinypool")
  const pool = new Tinypool({
    filename: path.join(productRoot(), "lib/platform/aside/worker.mjs"),
    runtime: "child_process",
    serialization: "advanced",
    env: process.env as Record<string, string>,
    execArgv: [],
    minThreads: 0,
    maxThreads: AT_ONCE,
    idleTimeout: IDLE,
  })
  // The task of a process that dies is refused; one without a task is only told here, and replaced when needed.
  pool.on("error", (error: unknown) => log.warn("aside_process_ended", { reason: reasonOf(error) }))
  return { run: pool.run.bind(pool), turns: fairTurns({ atOnce: AT_ONCE, each: AT_ONCE - 1, waiting: WAITING }) }
}

/** Copies between processes keep the bytes of a Buffer, but not its class. */
const asBuffer = (value: unknown): unknown =>
  value instanceof Uint8Array ? Buffer.from(value.buffer, value.byteOffset, value.byteLength) : value

/** Errors arrive as plain values. */
function thrown(error: unknown): unknown {
  if (error instanceof Error || typeof error !== "object" || error === null) return error
  const { name, refusal, ...details } = error as { name?: string; refusal?: Unreadable }
  if (name === "UnreadableRecord" && refusal) return new UnreadableRecord(refusal)
  return Object.assign(new Error(name), details, { name })
}

/** Whether the process has gone without an answer, as it does when a task has used up its processor time (aside/watchdog.mjs). */
const hasDied = (error: unknown): boolean => error instanceof Error && error.message === "Worker exited unexpectedly"

/** What the process beside gets. `module`: from the product's root, without its ending; by default aside/tasks.ts. */
type Job = {
  readonly module?: string
  readonly name: string
  readonly input: readonly unknown[]
}

/** Whether this process is the web server. Elsewhere (command line, tests, the processes beside) tasks run in place. */
const isServer = (): boolean => process.env.NEXT_RUNTIME === "nodejs"

async function run(job: Job, toItsEnd: boolean): Promise<unknown> {
  shared.huiwuAside ??= start()
  const pool = await shared.huiwuAside
  const { user = "", address = "", gone } = asker() ?? {}
  const work = async (): Promise<unknown> => {
    // Not AbortSignal.any: Node 20 collects a time-out that only it refers to, which then never fires.
    const end = new AbortController()
    const abort = (): void => end.abort()
    const late = setTimeout(abort, HANGS_AFTER)
    const began = performance.now()
    if (!toItsEnd) gone?.addEventListener("abort", abort)
    try {
      return await pool.run(
        {
          ...job,
          from: { user, address },
          ahead: clockAhead(),
          profile: officeProfile(),
          isForPrograms: isForPrograms(),
          longest: LONGEST,
        },
        { signal: end.signal },
      )
    } catch (error) {
      const wasEnded = hasDied(error) && performance.now() - began > LONGEST
      throw end.signal.aborted || wasEnded ? new Undone({ code: "took_too_long" }) : thrown(error)
    } finally {
      clearTimeout(late)
      gone?.removeEventListener("abort", abort)
    }
  }
  shared.huiwuAsideTasks = asideTasks() + 1
  return pool.turns(user, work, gone).finally(() => {
    shared.huiwuAsideTasks = asideTasks() - 1
  })
}

/**
 * Runs a task of lib/platform/aside/tasks.ts in a process of its own, so that the web server answers everybody else
 * meanwhile, and keeps none of the memory it takes. Users take turns. Ends when whoever asked for it has left. Throws what
 * the task throws, and Undone.
 */
export async function aside<Name extends keyof Tasks>(
  name: Name,
  ...input: Parameters<Tasks[Name]>
): Promise<Awaited<ReturnType<Tasks[Name]>>> {
  type Result = Awaited<ReturnType<Tasks[Name]>>
  if (isServer()) return asBuffer(await run({ name, input }, false)) as Result
  const { TASKS } = await import("./aside/tasks")
  const tasks: { [One in keyof Tasks]: (...input: Parameters<Tasks[One]>) => ReturnType<Tasks[One]> } = TASKS
  return await tasks[name](...input)
}

/**
 * The same function, run whole in a process beside the web server, with its queries and transactions. `work` names it as `module`
 * exports it: `runAside("lib/core/guest-list/queries/import-preview", { encodedPreview })`. Plain data goes in and comes out. What `writes` is not
 * stopped when the user leaves after it has begun. `unless`: whether the first argument is so small that the function runs in place.
 */
export function runAside<I extends unknown[], O>(
  module: string,
  work: Readonly<Record<string, (...input: I) => Promise<O>>>,
  { writes = false, unless }: { writes?: boolean; unless?: (first: NoInfer<I>[0]) => boolean } = {},
): (...input: I) => Promise<O> {
  const [[name, task] = []] = Object.entries(work)
  if (!name || !task) throw new Error(`nothing of ${module} to run aside`)
  return async (...input) =>
    isServer() && !unless?.(input[0]) ? ((await run({ module, name, input }, writes)) as O) : task(...input)
}

/**
 * Lets the web server answer while `work` goes on, also when the user leaves. A failure is logged as `<name>_failed`. Elsewhere it
 * waits for the work, and throws what that throws.
 */
export async function afterAnswering(name: string, work: () => Promise<unknown>): Promise<void> {
  if (!isServer()) return void (await work())
  const { user = "", address = "" } = asker() ?? {}
  asking({ user, address }, work).catch((error: unknown) => log.error(`${name}_failed`, { reason: reasonOf(error) }))
}
