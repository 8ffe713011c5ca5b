import { mayCreateEvent, mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import type { Preview } from "@/lib/core/imports/schema/preview"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, type Tx } from "@/lib/platform/db"
import { planTemplate, TEMPLATE } from "../rules/template-import"
import { taskTemplates } from "./templates"

/** Without a name the template has that of its file. */
export type TemplateFile = ImportInput & { readonly eventId: string; readonly name: string }

/** Compares a file with the template of its name in `tx`. Callers check the right. Refuses as `planImport`. */
export async function plannedTemplate(
  tx: Tx,
  input: TemplateFile,
): Promise<Outcome<Planned<ReturnType<typeof planTemplate>["writes"]>>> {
  const name =
    input.name ||
    input.file.name
      .replace(/(?<=.)\.\w{1,5}$/, "")
      .trim()
      .slice(0, 40)
  const stored = (await taskTemplates(input.eventId, tx)).get(name)
  return planImport(tx, { list: TEMPLATE, context: null, judge: (rows) => planTemplate(rows, name, stored) }, input)
}

/** What importing a template would do, for those who run an event. Refusals: no_such_event, not_allowed, and as `planImport`. */
export async function previewTemplate(actor: Actor, input: TemplateFile): Promise<Outcome<Preview>> {
  const access = await eventFor(actor, input.eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayCreateEvent(actor) || !mayRunEvent(actor, access.membership)) return refuse({ code: "not_allowed" })
  const planned = await plannedTemplate(db(), input)
  return planned.ok ? accept(planned.value.preview) : planned
}

/** previewTemplate for the way to the browser. */
export const encodedTemplatePreview = async (...input: Parameters<typeof previewTemplate>) =>
  encodeOutcome(await previewTemplate(...input))
