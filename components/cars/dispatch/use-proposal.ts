"use client"

import { useEffect, useRef, useState } from "react"
import { type Engine, workerEngine } from "@/components/ui/worker-engine"
import type { DispatchProblem } from "@/lib/cars/dispatch/schema"
import { type SearchInput, type SearchNews, searchLoop } from "./search-loop"

/** Runs the search in a worker, or in short slices on the page. */
const engineFor = (tell: (news: SearchNews) => void): Engine<SearchInput> =>
  workerEngine(
    () => new Worker(new URL("./search.worker.ts", import.meta.url)),
    () => {
      const ask = searchLoop(tell, { slice: 10, pause: 6 })
      return { ask, end: () => ask({ kind: "drop" }) }
    },
    tell,
    (input, before) => (input.kind === "start" ? input : before),
  )

export type ProposalRun = SearchNews & {
  readonly state: "idle" | "running" | "done"
  readonly start: (problem: DispatchProblem) => void
  /** Ends the search with the best plan so far. */
  readonly stop: () => void
  /** Ends the search and forgets its proposal. */
  readonly drop: () => void
}

/** Automatic dispatch in the browser, so that the web server has no work with it. Saves nothing. */
export function useProposal(): ProposalRun {
  const [news, setNews] = useState<SearchNews | null>(null)
  const engine = useRef<Engine<SearchInput> | null>(null)
  useEffect(() => () => engine.current?.end(), [])

  const halt = (): void => {
    engine.current?.end()
    engine.current = null
  }
  return {
    state: news ? (news.proposal ? "done" : "running") : "idle",
    progress: news?.progress ?? 0,
    proposal: news?.proposal ?? null,
    start: (problem) => {
      halt()
      setNews({ progress: 0, proposal: null })
      const started = engineFor((latest) => {
        if (engine.current !== started) return
        setNews(latest)
        if (latest.proposal) halt()
      })
      engine.current = started
      started.ask({ kind: "start", problem })
    },
    stop: () => engine.current?.ask({ kind: "stop" }),
    drop: () => {
      halt()
      setNews(null)
    },
  }
}
