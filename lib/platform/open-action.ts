import type { z } from "zod"
import type { Unreadable } from "@/lib/kernel/frozen"
import type { Outcome, Refusal } from "@/lib/kernel/outcome"
import type { NotSaved } from "@/lib/kernel/saving"
import { type BadInput, readInput, reading } from "./input"
import { log, reasonOf } from "./log"
import { refuseTrouble } from "./trouble"

/**
 * Creates a server action for visitors without a normal session (claiming the first account, changing the first
 * password, a delegate's page). It parses the input; `handler` must check the token or session itself.
 */
export function openAction<S extends z.ZodType, T, R extends Refusal>(
  name: string,
  schema: S,
  handler: (input: z.output<S>) => Promise<Outcome<T, R>>,
): (input: z.input<S>) => Promise<Outcome<T, R | BadInput | Unreadable | NotSaved>> {
  return reading(schema, async (input: z.input<S>) => {
    const read = readInput(schema, input)
    if (!read.ok) return read
    try {
      return await handler(read.value)
    } catch (error) {
      log.error("action_failed", { action: name, error: reasonOf(error) })
      return refuseTrouble(error)
    }
  })
}
