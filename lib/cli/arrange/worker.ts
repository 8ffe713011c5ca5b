import { parentPort, workerData } from "node:worker_threads"
import { conflictOf, inTrouble } from "@/lib/schedule/arrangement/rules/impossible/stuck"
import { type LoopInput, searchLoop } from "./loop"
import type { WorkerNews } from "./run-search"

/** The search in a thread of its own, and then the reason for what it could not place; `stop` is a shared number that the command sets to 1. */
const { ask, stop } = workerData as { ask: LoopInput; stop: Int32Array }
const tell = (news: WorkerNews): void => parentPort?.postMessage(news)
const arranged = searchLoop(ask, () => Atomics.load(stop, 0) === 1, tell)
tell({ trouble: arranged.score[0] === 0 ? [] : inTrouble(ask.problem, arranged) })
tell({ conflict: conflictOf(ask.problem, arranged) })
