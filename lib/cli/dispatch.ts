import { setImmediate } from "node:timers/promises"
import { z } from "zod"
import { planOf, startSearch } from "@/lib/cars/dispatch/rules/plan"
import type { Search } from "@/lib/cars/dispatch/rules/search/search"
import { searchUntil } from "@/lib/cars/dispatch/rules/timed"
import { wordsFor } from "@/lib/platform/messages"
import { problemOf, readProblemFile } from "./dispatch/problem-file"
import { NAMED_CARS, resultLines, resultOf } from "./dispatch/report"
import { flagOption, plainCommand } from "./plain-command"

/** Milliseconds between two looks for Ctrl+C. */
const SLICE = 100
/** Milliseconds that are kept for writing the result: for any, and for each request. */
const RESERVE = { always: 80, perRequest: 0.2 } as const

/** Searches until the process is `milliseconds` old, but for at least a quarter of them. Ctrl+C ends it with the best so far. */
async function searchFor(search: Search, milliseconds: number): Promise<void> {
  const clock = (): number => performance.now()
  const begun = clock()
  const reserve = RESERVE.always + RESERVE.perRequest * search.routes.model.jobs.length
  const limit = { clock, begun, ends: Math.max(milliseconds - reserve, begun + milliseconds / 4) }
  let isStopped = false
  const stop = (): void => {
    isStopped = true
  }
  process.once("SIGINT", stop)
  while (!isStopped && searchUntil(search, limit, clock() + SLICE) < 1) await setImmediate()
  process.off("SIGINT", stop)
}

/** `huiwu dispatch`: exit code 0 when every request is served, 1 when some are not (named on standard error), 2 for bad input. */
export const run = plainCommand(
  "huiwu dispatch PROBLEM.json [--seconds 5] [--seed 1] [--json] [--lang en]",
  z.object({
    words: z.tuple([z.string()]),
    seconds: z.coerce.number().positive().max(3600).default(5),
    seed: z.coerce.number().int().default(1),
    json: flagOption,
  }),
  async ({ words: [path], seconds, seed, json }, locale) => {
    const file = readProblemFile(path, locale)
    const words = { t: wordsFor(locale, "dispatch"), locale }
    const { problem, roads, leftOut } = problemOf(file)
    for (const vehicle of leftOut) console.error(words.t("command.vehicleLeftOut", vehicle))
    const search = startSearch(problem, seed, roads)
    await searchFor(search, seconds * 1000)
    const result = resultOf(file, planOf(search, NAMED_CARS), words)
    console.log(json ? JSON.stringify(result) : resultLines(file, result, words).join("\n"))
    for (const { request, because } of result.unserved)
      console.error(words.t("command.unserved", { request: String(request), because }))
    return result.unserved.length > 0 ? 1 : 0
  },
)
