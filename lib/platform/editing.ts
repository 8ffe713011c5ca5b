import { AsyncLocalStorage } from "node:async_hooks"
import type { Consequences, Edited, Editing, Question } from "@/lib/kernel/editing"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { refuse } from "@/lib/kernel/outcome"
import type { NotSaved } from "@/lib/kernel/saving"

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

/** Holds a save up until its user has agreed to these consequences. Programs and commands are not asked. */
export function askFirst(parts: Consequences["parts"]): void {
  const edit = edits.getStore()
  const digest = fingerprint(JSON.stringify(parts))
  if (edit && parts.length > 0 && edit.agreed !== digest) throw new HeldUp({ consequences: { digest, parts } })
}
