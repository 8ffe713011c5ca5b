import type { Writing } from "@/lib/core/contracts/change"
import { openDraft } from "@/lib/core/events/store/draft"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { Counts } from "@/lib/core/imports/schema/preview"
import { confirmImport } from "@/lib/core/imports/store/confirm"
import { ANSWERED_FIELDS } from "@/lib/core/people/schema/origins"
import { filledFields, recordOrigins } from "@/lib/core/people/store/origins"
import { removeParticipants } from "@/lib/core/people/store/remove"
import { IMPORT_STEPS } from "@/lib/core/people/store/steps"
import { writeImport } from "@/lib/core/people/store/write-import"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { type EventFile, type ListWrites, plannedImport } from "../queries/import-preview"
import { writeImportedAnswers, writeImportedQuestions } from "./import-answers"

type Confirmed = EventFile & { readonly digest: string }

async function save(writing: Writing, { answers, ...writes }: ListWrites): Promise<Outcome<unknown>> {
  const { tx, actor, event } = writing
  const asked = answers && (await writeImportedQuestions(writing, answers))
  if (asked && !asked.ok) return asked
  if (writes.removed?.length) {
    const removed = await removeParticipants(tx, actor, { eventId: event.id, ids: writes.removed })
    if (!removed.ok) return removed
  }
  // The sessions' new attendees and the removal have recorded their own undo steps, which also restore seats, roles and notices.
  await keepStep(tx, actor, IMPORT_STEPS, event.id)
  const people = writes.people.map((person, at) => ({
    ...person,
    said: { ...person.said, ...answers?.people[at]?.inFile },
  }))
  const ids = await writeImport(tx, actor, event.id, { ...writes, people })
  const needs = people.flatMap(({ listed, values, changes }, at) => {
    const id = ids[at] ?? ""
    const changed = ANSWERED_FIELDS.filter((key) => changes.some(({ field }) => field === key))
    return listed ? changed.map((key) => ({ id, key })) : filledFields(id, values)
  })
  await recordOrigins(tx, needs, "FILE", writing.now)
  const places = ids.map((id, at) => ({ id, isNew: !people[at]?.listed }))
  return answers ? writeImportedAnswers(writing, answers, places) : accept(null)
}

/** Imports what the preview showed. Refuses as `openDraft`, `plannedImport`, `removeParticipants`, `writeAnswers` and `confirmImport`. */
export const importEventPeople = (actor: Actor, input: Confirmed): Promise<Outcome<Counts>> =>
  ledgerTransaction(async (tx): Promise<Outcome<Counts>> => {
    const opened = await openDraft(tx, actor, input.eventId, "people")
    if (!opened.ok) return opened
    const { event } = opened.value
    const planned = await plannedImport(tx, actor, event, input)
    return planned.ok
      ? confirmImport(tx, actor, planned.value, input, (writes) => save({ tx, actor, event, now: clock.now() }, writes))
      : planned
  })
