import type { z } from "zod"
import { actorId, type DelegateActor, type LinkHolder } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { Recent } from "@/lib/kernel/recent"
import { readInput, reading } from "./input"
import { log, reasonOf } from "./log"
import { refuseTrouble } from "./trouble"

/** Enough for a person on a slow line who taps repeatedly, far too few for a program. */
export const PER_MINUTE = 30
const FORGET_AFTER = 5_000
const recent = new Recent<number[]>(FORGET_AFTER)

/** True when this delegate sent too many requests in the last minute. Counted per process. */
function tooMany(sender: string, now: number): boolean {
  const times = (recent.get(sender) ?? []).filter((time) => now - time < 60_000)
  times.push(now)
  recent.set(sender, times)
  return times.length > PER_MINUTE
}

/**
 * Creates what takes a form of a delegate's page: limits how often, parses the fields, calls `handler`. The accepted value is
 * a key of the messages `delegate.said`. Refusals: too_many_forms, bad_input, trouble with the database, and the handler's.
 */
export const delegateForm = <S extends z.ZodType, D extends LinkHolder = DelegateActor>(
  name: string,
  schema: S,
  handler: (delegate: D, input: z.output<S>) => Promise<Outcome<string>>,
) =>
  reading(schema, async (delegate: D, fields: unknown): Promise<Outcome<string>> => {
    if (tooMany(actorId(delegate), Date.now())) return refuse({ code: "too_many_forms" })
    const read = readInput(schema, fields)
    if (!read.ok) return read
    try {
      return await handler(delegate, read.value)
    } catch (error) {
      log.error("action_failed", { action: name, actor: actorId(delegate), reason: reasonOf(error) })
      return refuseTrouble(error)
    }
  })
