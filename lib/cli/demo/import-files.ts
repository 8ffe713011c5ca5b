// The demo and the tests import as the pages do: they ask for the preview, and confirm it.

import { type EventFile, previewImport } from "@/lib/core/guest-list/queries/import-preview"
import { importEventPeople } from "@/lib/core/guest-list/store/import"
import { FILE_COUNTS } from "@/lib/core/imports/rules/by-hand"
import { type Answers, type Counts, openQuestions, type Preview, writtenBy } from "@/lib/core/imports/schema/preview"
import { previewSchedule } from "@/lib/core/meetings/queries/import"
import { importSchedule } from "@/lib/core/meetings/store/import"
import { previewVenues } from "@/lib/core/venues/queries/import"
import { importVenues } from "@/lib/core/venues/store/import"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"

type Imported = Promise<Outcome<Counts>>

/** A file that says what is already stored needs no confirming. */
async function confirmChanges(preview: Outcome<Preview>, confirm: (digest: string) => Imported): Imported {
  if (!preview.ok) return preview
  const { counts, digest } = preview.value
  const isStored = counts.unchanged > 0 && writtenBy(preview.value) + openQuestions(preview.value).length === 0
  return isStored ? accept(counts) : confirm(digest)
}

export async function importRoomsFile(actor: Actor, bytes: Uint8Array, name: string, answers: Answers = {}): Imported {
  const input = { file: { name, bytes }, answers }
  return confirmChanges(await previewVenues(actor, input), (digest) => importVenues(actor, { ...input, digest }))
}

/** The file counts, also where something was entered by hand. */
export async function importScheduleFile(actor: Actor, eventId: string, bytes: Uint8Array, name: string): Imported {
  const input = { eventId, file: { name, bytes }, answers: FILE_COUNTS }
  return confirmChanges(await previewSchedule(actor, input), (digest) => importSchedule(actor, { ...input, digest }))
}

/** A question gets its last answer, which takes the file as it is written: another person, another unit, a new delegation. */
export async function previewRoster(
  actor: Actor,
  eventId: string,
  file: EventFile["file"],
): Promise<Outcome<EventFile & { digest: string }>> {
  const answers: Record<string, string> = {}
  const input = { eventId, file, answers }
  for (;;) {
    const preview = await previewImport(actor, input)
    if (!preview.ok) return preview
    const open = openQuestions(preview.value).filter(({ key }) => !(key in answers))
    if (open.length === 0) return accept({ ...input, digest: preview.value.digest })
    for (const { key, options } of open) answers[key] = options.at(-1)?.id ?? ""
  }
}

export async function importRosterFile(actor: Actor, eventId: string, bytes: Uint8Array, name: string): Imported {
  const previewed = await previewRoster(actor, eventId, { name, bytes })
  return previewed.ok ? importEventPeople(actor, previewed.value) : previewed
}
