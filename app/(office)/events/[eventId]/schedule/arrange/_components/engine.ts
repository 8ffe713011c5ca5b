import { type Engine, workerEngine } from "@/components/ui/worker-engine"
import { searchLoop } from "./search-loop"
import type { ArrangeInput, ArrangeNews } from "./types"

/** Runs the search in a worker, or in short slices on the page. */
export const engineFor = (tell: (news: ArrangeNews) => void): Engine<ArrangeInput> =>
  workerEngine(
    () => new Worker(new URL("./search.worker.ts", import.meta.url)),
    () => {
      const ask = searchLoop(tell, { slice: 10, pause: 6 })
      return { ask, end: () => ask({ kind: "stop" }) }
    },
    tell,
    (input) => (input.kind === "start" ? input : null),
  )
