import { writeAudits } from "@/lib/core/audit/store"
import type { Counts } from "@/lib/core/imports/schema/preview"
import { confirmImport } from "@/lib/core/imports/store/confirm"
import type { StepRules } from "@/lib/core/undo-steps/schema/rows"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import type { Actor } from "@/lib/kernel/actor"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import type { Outcome } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { atDesk } from "../queries/desk"
import { type DocumentsInput, plannedDocuments, readDocuments } from "../queries/documents"
import type { NewDocument } from "../rules/documents"
import { itemSubject, lockDesk, onDesk, type Writing } from "./desk"
import { enterItems } from "./enter"

/** Only an import of documents is a step. */
const DOCUMENT_STEPS: StepRules = { area: "suggestions", namedBy: ["suggestion"] }

async function enterDocuments(
  { tx, actor, now }: Writing,
  intakeId: string,
  items: readonly NewDocument[],
): Promise<void> {
  const heading = wordsFor(DEFAULT_LOCALE, "suggestions")("documents.fields.rest")
  const entered = items.map(({ rest, ...item }, at) => ({
    ...item,
    intakeId,
    // Items are numbered by the time of handing in, so a millisecond keeps the order of their files.
    handedInAt: new Date(now.getTime() - (items.length - 1 - at)),
    handedOverOn: "",
    units: [],
    keptColumns: rest === "" ? [] : [{ heading, text: rest }],
  }))
  const written = await enterItems(tx, actor.name, entered)
  const audits = items.map(({ text, signers }, at) => {
    const id = written[at]?.id
    if (!id) throw new Error("An item that was just written is missing.")
    const after = { names: signers.map(({ name }) => name), version: 1, _unlisted: true }
    return { action: "suggestion.enter", subject: itemSubject({ id, text }), after }
  })
  await writeAudits(tx, actor, audits)
}

/** Enters what the preview showed, as if each had been entered at the desk. Refuses as `previewDocuments` and `confirmImport`. */
export async function importDocuments(
  actor: Actor,
  input: DocumentsInput & { readonly digest: string },
  now: Date,
): Promise<Outcome<Counts>> {
  const documents = await readDocuments(actor, input.files)
  if (!documents.ok) return documents
  return onDesk<Counts>(actor, now, async (writing) => {
    const { tx } = writing
    const planned = await plannedDocuments(tx, input, documents.value, now)
    if (!planned.ok) return planned
    await keepStep(tx, actor, DOCUMENT_STEPS)
    const file = { name: input.name, bytes: new Uint8Array() }
    return confirmImport(tx, actor, planned.value, { ...input, file }, (items) =>
      enterDocuments(writing, input.intakeId, items),
    )
  })
}

/** Nobody has been told of an item that nobody has touched since its import. */
export const rowSteps: RowSteps = {
  rules: DOCUMENT_STEPS,
  of: "office",
  reach: async (actor, _, tx) => ((await atDesk(actor, tx)) ? "all" : "none"),
  async turn({ tx }, reverse) {
    await lockDesk(tx)
    return reverse()
  },
}
