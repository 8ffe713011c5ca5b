import type { Answer, AnswerLine, Responder, Told, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import type { Consequences } from "@/lib/kernel/editing"
import { listed } from "@/lib/kernel/listed"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Worded } from "@/lib/kernel/worded"
import type { Tx } from "@/lib/platform/db"

/** An answer with the name under which what it keeps is stored. */
export type NamedAnswer = Answer & { readonly by: string; readonly responder: Responder }

/** `parts`: what the user is shown. `kept`: by the name of each answer, for its undo. */
export type CarriedOut = {
  readonly parts: Consequences["parts"][number][]
  readonly told: Told[]
  readonly kept: Record<string, unknown>
}

const say = wordsOf("shell")

/** The reminder to phone these people, if there are any. */
export const callLines = (names: readonly string[]): AnswerLine[] =>
  names.length === 0
    ? []
    : [
        {
          key: "toCall",
          tone: "warning",
          words: say((t, locale) => t("toCall", { names: listed([...new Set(names)], locale) })),
        },
      ]

export const leftUndone = (): Worded => wordsOf("lateChange")((t) => t("atOnce.leftUndone"))

/** Runs `work`, and takes back what it has written if it is refused. The transaction goes on. */
export async function attempt<T>(tx: Tx, work: () => Promise<Outcome<T>>): Promise<Outcome<T>> {
  await tx.$executeRaw`SAVEPOINT answer`
  const outcome = await work()
  if (!outcome.ok) await tx.$executeRaw`ROLLBACK TO SAVEPOINT answer`
  await tx.$executeRaw`RELEASE SAVEPOINT answer`
  return outcome
}

/**
 * Does what the answers propose, outside a review. Nobody can choose otherwise there, so an answer that is refused does not stop the
 * change: it is left undone, and says so.
 */
export async function carryOut(writing: Writing, answers: readonly NamedAnswer[]): Promise<CarriedOut> {
  const done: CarriedOut = { parts: [], told: [], kept: {} }
  for (const { by, responder, lines, told = [], apply } of answers) {
    const meant = lines.filter(({ ticked }) => ticked !== false)
    if (meant.length === 0) continue
    const applied = apply ? await attempt(writing.tx, () => apply(writing)) : accept(null)
    const calls = applied.ok ? callLines(responder.toCall?.(applied.value) ?? []) : []
    const shown = [...meant, ...calls].map(({ words }) => words)
    done.parts.push({ title: responder.title(), lines: applied.ok ? shown : [...shown, leftUndone()] })
    if (!applied.ok) continue
    done.kept[by] = applied.value
    done.told.push(...told)
  }
  return done
}
