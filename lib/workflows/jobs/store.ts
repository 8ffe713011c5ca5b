import { clock } from "@/lib/platform/clock"
import { repeat } from "@/lib/platform/repeat"
import { JOBS } from "@/lib/workflows/nouns/answers/jobs"
import { jobs as retention } from "@/lib/workflows/privacy/store/jobs"

/** Starts the repeated work of all nouns in this process. Retention erases from all nouns, so it is not in their list. */
export function startJobs(): void {
  for (const { name, everySeconds, run } of [...Object.values(JOBS).flat(), ...retention])
    repeat(name, everySeconds * 1000, async () => void (await run(clock.now())))
}
