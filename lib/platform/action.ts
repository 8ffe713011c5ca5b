import type { z } from "zod"
import type { UserActor } from "@/lib/kernel/actor"
import { type Editing, editingInput } from "@/lib/kernel/editing"
import type { Unreadable } from "@/lib/kernel/frozen"
import { type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import type { NotSaved } from "@/lib/kernel/saving"
import { Undone } from "./aside/undone"
import { currentActor } from "./auth"
import { clock } from "./clock"
import { asEdit } from "./editing"
import { type BadInput, readInput, reading } from "./input"
import { log } from "./log"
import { refuseTrouble } from "./trouble"

export type NotSignedIn = { readonly code: "not_signed_in" }
type OfAnyAction = BadInput | NotSignedIn | Undone["refusal"] | Unreadable | NotSaved

/**
 * Creates a server action: reads the actor from the database, parses the input, calls `handler`, then `afterwards` if
 * the outcome was accepted (usually `refresh`). The store behind `handler` checks permissions. Refusals:
 * `not_signed_in`, `must_change_password`, `bad_input` with the names of the fields, those of Undone, or those of the store.
 * `useAction` sends what its form has seen as a second argument; then `changed_meanwhile` keeps a colleague's work (editing.ts).
 */
export function formAction<S extends z.ZodType, T, R extends Refusal>(
  name: string,
  schema: S,
  handler: (actor: UserActor, input: z.output<S>) => Promise<Outcome<T, R>>,
  afterwards?: (input: z.output<S>, value: T) => void,
): (input: z.input<S>, editing?: Editing) => Promise<Outcome<T, R | OfAnyAction>> {
  return reading(schema, async (input: z.input<S>, seen?: unknown): Promise<Outcome<T, R | OfAnyAction>> => {
    let actor: UserActor | null = null
    try {
      actor = await currentActor()
      if (!actor) return refuse({ code: "not_signed_in" })
      const read = readInput(schema, input)
      if (!read.ok) return read
      const editing = editingInput.safeParse(seen).data
      const save = handler.bind(null, actor, read.value)
      const outcome = await (editing ? asEdit(editing, save) : save())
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
