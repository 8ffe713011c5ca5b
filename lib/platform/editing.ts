import { AsyncLocalStorage } from "node:async_hooks"
import { refuse } from "@/lib/kernel/outcome"
import type { Edited, Editing, Overwrite } from "@/lib/kernel/overwrite"
import type { NotSaved } from "@/lib/kernel/saving"

type Edit = Editing & { wrote?: [number, number] }
const edits = new AsyncLocalStorage<Edit>()

/** Thrown inside a transaction, which it rolls back, by the audit log (lib/core/audit/store/overwrites.ts). */
export class WouldOverwrite extends Error {
  constructor(readonly overwrite: Overwrite) {
    super("changed_meanwhile")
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

/** Saves a form. Refuses `changed_meanwhile`, with the difference, when that would undo what somebody else has done since. */
export async function asEdit<O extends object>(
  editing: Editing,
  save: () => Promise<O>,
): Promise<(O | { readonly ok: false; readonly refusal: NotSaved }) & Edited> {
  const edit: Edit = { ...editing }
  try {
    const outcome = await edits.run(edit, save)
    return { ...outcome, wrote: edit.wrote }
  } catch (error) {
    if (error instanceof WouldOverwrite) return { ...refuse({ code: "changed_meanwhile" }), overwrite: error.overwrite }
    throw error
  }
}
