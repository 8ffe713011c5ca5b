import { type Engine, workerEngine } from "@/components/ui/worker-engine"
import { officeProfile } from "@/lib/kernel/office-profile"
import { searchLoop } from "./search-loop"
import type { ArrangeInput, ArrangeNews } from "./types"

/** Runs the search in a worker, or in short slices on the page. */
export const engineFor = (tell: (news: ArrangeNews) => void): Engine<ArrangeInput> =>
  workerEngine(
    () => {
      const worker = new Worker(new URL("./search.worker.ts", import.meta.url))
      // A worker has no page from which to read the profile, and holidays depend on the country.
      worker.postMessage({ kind: "profile", profile: officeProfile() })
      return worker
    },
    () => {
      const ask = searchLoop(tell, { slice: 10, pause: 6 })
      return { ask, end: () => ask({ kind: "stop" }) }
    },
    tell,
    (input) => (input.kind === "start" ? input : null),
  )
