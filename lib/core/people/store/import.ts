import { openDraft } from "@/lib/core/events/store/draft"
import type { Planned } from "@/lib/core/imports/queries/plan"
import type { Counts } from "@/lib/core/imports/schema/preview"
import { confirmImport } from "@/lib/core/imports/store/confirm"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { type EventFile, plannedImport } from "../queries/import-preview"
import type { EventWrites } from "../rules/import/event-plan"
import { removeParticipants } from "./remove"
import { IMPORT_STEPS } from "./steps"
import { writeImport } from "./write-import"

type Confirmed = EventFile & { readonly digest: string }

const save = (tx: Tx, actor: Actor, planned: Planned<EventWrites>, input: Confirmed): Promise<Outcome<Counts>> =>
  confirmImport(tx, actor, planned, input, async (writes): Promise<Outcome<unknown>> => {
    if (writes.removed?.length) {
      const removed = await removeParticipants(tx, actor, { eventId: input.eventId, ids: writes.removed })
      if (!removed.ok) return removed
    }
    // The removal has recorded its own undo step, which also restores seats, roles and notices.
    await keepStep(tx, actor, IMPORT_STEPS, input.eventId)
    await writeImport(tx, actor, input.eventId, writes)
    return accept(null)
  })

/** Imports what the preview showed. Refuses as `openDraft`, `plannedImport`, `removeParticipants` and `confirmImport`. */
export const importEventPeople = (actor: Actor, input: Confirmed): Promise<Outcome<Counts>> =>
  inTransaction<Outcome<Counts>>(async (tx) => {
    const opened = await openDraft(tx, actor, input.eventId, "people")
    if (!opened.ok) return opened
    const planned = await plannedImport(tx, actor, opened.value.event, input)
    return planned.ok ? save(tx, actor, planned.value, input) : planned
  })
