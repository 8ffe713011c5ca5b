import type { Job } from "@/lib/core/contracts/noun"
import { areasOff } from "@/lib/core/office/queries/areas"
import { isNounOff, NOUNS_OF_AREA } from "@/lib/core/office/schema/areas"
import { clock } from "@/lib/platform/clock"
import { repeat } from "@/lib/platform/repeat"
import { asJob } from "@/lib/platform/running-job"
import { JOBS } from "@/lib/workflows/nouns/answers/jobs"
import { jobs as retention } from "@/lib/workflows/privacy/store/jobs"
import { jobs as reminders } from "@/lib/workflows/reminders/store"

const OPTIONAL_NOUNS = Object.values(NOUNS_OF_AREA).flat()

/** The job, which rests while its noun is switched off. */
const whileOn = (noun: string, job: Job): Job =>
  OPTIONAL_NOUNS.includes(noun)
    ? { ...job, run: async (now) => (isNounOff(noun, await areasOff()) ? undefined : job.run(now)) }
    : job

/** The repeated work of all nouns. Reminders and retention serve all nouns, so they are not in their list. */
export const allJobs = (): Job[] => [
  ...Object.entries(JOBS).flatMap(([noun, jobs]) => jobs.map((job) => whileOn(noun, job))),
  ...reminders,
  ...retention,
]

/** Starts it in this process. */
export function startJobs(): void {
  for (const { name, everySeconds, run } of allJobs())
    repeat(name, everySeconds * 1000, () => asJob(async () => void (await run(clock.now()))))
}
