import { markAsReply } from "@/lib/core/events/store/draft"
import { checkEventLimit } from "@/lib/core/guest-list/store/event-limit"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import { type Actor, isLinkHolder } from "@/lib/kernel/actor"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { clock } from "@/lib/platform/clock"
import { type Around, aroundTransactions, lastBeforeCommit, type Tx } from "@/lib/platform/db"
import { checkConflicts, type RuleRefusal } from "@/lib/schedule/conflicts/store/check"
import { consequencesOf, followLosses, followTasks, type Losses, lossesOf, NO_LOSSES } from "./consequences"
import { takeEdited, watchPlans } from "./watch"

/** The second try knows what the edit takes away. Only a colleague's edit in between makes more necessary. */
const TRIES = 4

/** Adds the check for conflicts and all consequences to a store's transaction. */
const withConsequences =
  (actor: Actor, given?: Date): Around =>
  async (work, commit) => {
    let expected: Losses = NO_LOSSES
    for (let tries = 1; ; tries += 1) {
      const known = expected
      const outcome = await commit(async (tx) => {
        if (isLinkHolder(actor)) markAsReply(tx)
        const reporting = { tx, actor, now: given ?? clock.now() }
        followTasks(reporting)
        const rest = await followLosses(reporting, known)
        await watchPlans(tx)
        const written = await work(tx)
        if (!written.ok) return written
        const edited = await takeEdited(reporting)
        const losses = lossesOf(edited)
        if (!isSame(losses, known)) {
          expected = losses
          return refuse({ code: "changed_meanwhile" })
        }
        const fits = actor.kind === "delegate" ? await checkEventLimit(tx, actor, edited.joining) : null
        if (fits?.ok === false) return fits
        const checked = await checkConflicts(tx)
        if (!checked.ok) return checked
        // Undo takes the rows back, and these then follow again.
        for (const follow of [...rest, ...consequencesOf(reporting, edited)]) await unnoted(tx, follow)
        return written
      })
      if (outcome.ok || expected === known || tries === TRIES) return outcome
    }
  }

/** `editPlan` for a store whose first argument is not the actor. */
export const editPlanAs = <T>(actor: Actor, write: () => Promise<T>, now?: Date): Promise<T> =>
  aroundTransactions(withConsequences(actor, now), write)

/**
 * The one way to change a plan. The store locks the event, writes its rows and records its undo step. In the same transaction, this
 * compares the plan before and after, refuses a forbidden conflict, and runs the modules' handlers for whatever has changed.
 * An edit that takes something away is rolled back and made again after the handlers, which need the old rows.
 * A store that is given the time has its consequences worked out for that time.
 */
export const editPlan =
  <Who extends Actor, Input extends unknown[], T, R extends Refusal>(
    store: (actor: Who, ...input: Input) => Promise<Outcome<T, R>>,
  ) =>
  (actor: Who, ...input: Input): Promise<Outcome<T, R | RuleRefusal>> =>
    editPlanAs(
      actor,
      () => store(actor, ...input),
      input.find((argument) => argument instanceof Date),
    )

/**
 * Makes an edit as `editPlan` does, and rolls it back. `watch` runs before anything is written. The function that it returns runs
 * after everything, and gives the result.
 */
export async function tryEdit<T>(
  { actor, now }: { readonly actor: Actor; readonly now: Date },
  write: () => Promise<Outcome<unknown>>,
  watch: (tx: Tx) => Promise<() => Promise<T>>,
): Promise<Outcome<T>> {
  let result: Outcome<T> | undefined
  const watched: Around = (work, commit) =>
    withConsequences(actor, now)(work, (whole) =>
      commit(async (tx) => {
        const read = await watch(tx)
        const outcome = await whole(tx)
        lastBeforeCommit(tx, async () => {
          result = accept(await read())
          return refuse({ code: "changed_meanwhile" })
        })
        return outcome
      }),
    )
  const outcome = await aroundTransactions(watched, write)
  if (outcome.ok) throw new Error("An edit that was only tried has been committed.")
  return result ?? outcome
}
