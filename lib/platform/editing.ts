import { AsyncLocalStorage } from "node:async_hooks"
import type { Consequences, Edited, Editing, Question } from "@/lib/kernel/editing"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { NotSaved } from "@/lib/kernel/saving"
import { lastBeforeCommit, type Tx } from "./db"

type Edit = Editing & { wrote?: [number, number] }
const edits = new AsyncLocalStorage<Edit>()

/** Thrown inside a transaction, which it rolls back, to ask the user of the form first. */
export class HeldUp extends Error {
  constructor(readonly question: Question) {
    super("held_up")
  }
}

/** What the form that is being saved has seen, with the save itself among its own. Undefined for everything else. */
export function editUnderWay(): Editing | undefined {
  const edit = edits.getStore()
  return edit && { ...edit, own: edit.wrote ? [...edit.own, edit.wrote] : edit.own }
}

/** Notes the revisions that the save under way has written. */
export function noteWritten(revisions: readonly number[]): void {
  const edit = edits.getStore()
  if (!edit) return
  for (const id of revisions) edit.wrote = [Math.min(edit.wrote?.[0] ?? id, id), Math.max(edit.wrote?.[1] ?? id, id)]
}

/** Saves a form. A save that is held up is refused, with the question to put to the user. */
export async function asEdit<O extends object>(
  editing: Editing,
  save: () => Promise<O>,
): Promise<(O | { readonly ok: false; readonly refusal: NotSaved }) & Edited> {
  const edit: Edit = { ...editing }
  try {
    const outcome = await edits.run(edit, save)
    return { ...outcome, wrote: edit.wrote }
  } catch (error) {
    if (!(error instanceof HeldUp)) throw error
    const { question } = error
    const code = "overwrite" in question ? "changed_meanwhile" : "not_agreed"
    return { ...refuse({ code }), question }
  }
}

const toAsk = new WeakMap<Tx, Consequences["parts"]>()
const kinds = new WeakMap<Tx, Consequences["kind"]>()

/** Whatever is asked in this transaction confirms an undo or a redo. */
export const askAs = (tx: Tx, kind: "undo" | "redo"): void => void kinds.set(tx, kind)

const collected = new WeakMap<Tx, Consequences["parts"][number][]>()

/** From now on, what this transaction would ask about is gathered in the result instead, for a page that lists it. */
export function collectConsequences(tx: Tx): Consequences["parts"] {
  const parts: Consequences["parts"][number][] = []
  collected.set(tx, parts)
  return parts
}

/** A preview has listed all consequences of this transaction, also those that have come up already. Nobody is asked again. */
export function askNothing(tx: Tx): void {
  toAsk.delete(tx)
  if (!collected.has(tx)) collectConsequences(tx)
}

/** Parts with the same heading stand together, and a line is said once. */
export const merged = (parts: Consequences["parts"]): Consequences["parts"] =>
  [...groupedBy(parts, ({ title }) => JSON.stringify(title)).values()].map((alike) => ({
    title: alike[0]?.title ?? {},
    lines: [...new Map(alike.flatMap(({ lines }) => lines).map((line) => [JSON.stringify(line), line])).values()],
  }))

/** What a save sends as `agreed` once its user has seen these consequences. */
export const digestOf = (parts: Consequences["parts"]): string => fingerprint(JSON.stringify(merged(parts)))

/**
 * Holds a save up until its user has agreed to these consequences. They are asked once, when all of the transaction is known.
 * Programs, commands and phones are not asked.
 */
export function askFirst(tx: Tx, parts: Consequences["parts"], kind: "follows" | "remains" = "follows"): void {
  const edit = edits.getStore()
  collected.get(tx)?.push(...parts)
  if (!edit || parts.length === 0 || collected.has(tx)) return
  if ((kinds.get(tx) ?? "remains") === "remains") kinds.set(tx, kind)
  const ask = async (): Promise<Outcome<null>> => {
    const all = merged(toAsk.get(tx) ?? [])
    const digest = digestOf(all)
    if (all.length > 0 && edit.agreed !== digest)
      throw new HeldUp({ consequences: { digest, kind: kinds.get(tx) ?? kind, parts: all } })
    return accept(null)
  }
  // It goes to the end of the line, because what else runs before the commit may have consequences too.
  if (!toAsk.has(tx)) lastBeforeCommit(tx, ask)
  toAsk.set(tx, [...(toAsk.get(tx) ?? []), ...parts])
}
