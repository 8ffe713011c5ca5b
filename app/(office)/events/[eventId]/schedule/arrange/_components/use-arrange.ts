"use client"

import { useEffect, useRef, useState } from "react"
import type { Engine } from "@/components/ui/worker-engine"
import { isRepair } from "@/lib/schedule/arrangement/rules/fewest/repair"
import type { Asked } from "@/lib/schedule/arrangement/rules/from-plan/asked"
import { placesOfNow } from "@/lib/schedule/arrangement/rules/from-plan/back"
import { problemOf } from "@/lib/schedule/arrangement/rules/from-plan/problem"
import type { Assignment } from "@/lib/schedule/arrangement/schema"
import type { PublishedPlace } from "@/lib/schedule/arrangement/schema/wishes"
import { engineFor } from "./engine"
import type { ArrangeInput, ArrangeNews, Run } from "./types"

/** Starts, stops, continues and discards a search. Saves nothing. */
export function useArrange(published: Readonly<Record<string, PublishedPlace>>) {
  const [run, setRun] = useState<Run | null>(null)
  const engine = useRef<Engine<ArrangeInput> | null>(null)
  const seed = useRef(1)
  useEffect(() => () => engine.current?.end(), [])

  const halt = () => {
    engine.current?.end()
    engine.current = null
  }
  const hear = (news: ArrangeNews) =>
    setRun((was) => {
      if (was?.state !== "running") return was
      if (news.kind === "repaired") return { ...was, repaired: news.moves, spent: news.elapsedMs, state: "done" }
      if (news.kind === "impossible") return { ...was, conflict: news.conflict, arranged: news.arranged }
      const { arranged, steps, elapsedMs: spent, done } = news
      return { ...was, arranged, steps, spent, state: done ? "done" : "running" }
    })
  const begin = (fresh: Run, seconds: number, from: readonly (Assignment | null)[], repairs?: Asked) => {
    halt()
    setRun(fresh)
    engine.current = engineFor(hear)
    engine.current.ask({ kind: "start", problem: fresh.built.problem, seed: seed.current, seconds, from, repairs })
  }
  return {
    run,
    start: (asked: Asked, seconds: number) => {
      const { plan, wishes, loss } = asked
      seed.current = 1
      const built = problemOf(plan, wishes, published)
      const about = new Set(wishes.movable)
      const fresh: Run = {
        built,
        plan,
        loss,
        about,
        state: "running",
        arranged: null,
        repaired: null,
        keepsMuch: wishes.keep === "much",
        conflict: null,
        steps: 0,
        spent: 0,
      }
      begin(fresh, seconds, placesOfNow(built), isRepair(asked) ? asked : undefined)
    },
    /** Continues from the best plan with another seed. */
    more: (seconds: number) => {
      if (!run) return
      seed.current += 1
      begin({ ...run, state: "running", conflict: null }, seconds, run.arranged?.assignments ?? placesOfNow(run.built))
    },
    stop: () => engine.current?.ask({ kind: "stop" }),
    drop: () => {
      halt()
      setRun(null)
    },
  }
}
