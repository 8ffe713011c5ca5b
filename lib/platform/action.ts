import type { z } from "zod"
import type { UserActor } from "@/lib/kernel/actor"
import type { Unreadable } from "@/lib/kernel/frozen"
import { type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import type { NotSaved } from "@/lib/kernel/saving"
import { Undone } from "./aside/undone"
import { currentActor } from "./auth"
import { clock } from "./clock"
import { type BadInput, readInput, reading } from "./input"
import { log } from "./log"
import { refuseTrouble } from "./trouble"

export type NotSignedIn = { readonly code: "not_signed_in" }

/**
 * Creates a server action: reads the actor from the database, parses the input, calls `handler`, then `afterwards` if
 * the outcome was accepted (usually `refresh`). The store behind `handler` checks permissions. Refusals:
 * `not_signed_in`, `must_change_password`, `bad_input` with the names of the fields, those of Undone, or those of the store.
 */
export function formAction<S extends z.ZodType, T, R extends Refusal>(
  name: string,
  schema: S,
  handler: (actor: UserActor, input: z.output<S>) => Promise<Outcome<T, R>>,
  afterwards?: (input: z.output<S>, value: T) => void,
): (input: z.input<S>) => Promise<Outcome<T, R | BadInput | NotSignedIn | Undone["refusal"] | Unreadable | NotSaved>> {
  return reading(schema, async (input: z.input<S>) => {
    let actor: UserActor | null = null
    try {
      actor = await currentActor()
      if (!actor) return refuse({ code: "not_signed_in" })
      const read = readInput(schema, input)
      if (!read.ok) return read
      const outcome = await handler(actor, read.value)
      if (outcome.ok) afterwards?.(read.value, outcome.value)
      return outcome
    } catch (error) {
      if (error instanceof Undone) return refuse(error.refusal)
      log.error("action_failed", { action: name, actor: actor?.id, error })
      return refuseTrouble(error)
    }
  })
}

/** A formAction whose store takes the time as its third argument. */
export const timedAction = <S extends z.ZodType, T, R extends Refusal>(
  name: string,
  schema: S,
  store: (actor: UserActor, input: z.output<S>, now: Date) => Promise<Outcome<T, R>>,
  afterwards?: () => void,
) =>
  formAction(
    name,
    schema,
    (actor, input) => store(actor, input, clock.now()),
    () => afterwards?.(),
  )
