import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import type { Outcome } from "@/lib/kernel/outcome"
import type { ImportChoices } from "@/lib/kernel/sheets/import"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { isProgramme } from "../rules/exchange/read-programme"
import { importSchedule, previewSchedule, type SchedulePreview } from "./import"
import { importProgramme, type ProgrammeAside, type ProgrammeRefusal, previewProgramme } from "./import-programme"
import type { ProgrammeWritten } from "./write-programme"

/** The preview of any schedule file. `programme` is present only for programmes and calendars. */
export type AnyPreview = SchedulePreview & { programme?: ProgrammeAside }
export type AnyWritten = Omit<ProgrammeWritten, "rooms"> & { rooms?: number }

/** Calls previewSchedule or previewProgramme, depending on the file. */
export const previewAny = (
  actor: Actor,
  eventId: string,
  file: SpreadsheetFile,
  choices: ImportChoices | null,
): Promise<Outcome<AnyPreview, ProgrammeRefusal>> =>
  (isProgramme(file) ? previewProgramme : previewSchedule)(actor, eventId, file, choices)

/** Calls importSchedule or importProgramme, depending on the file. */
export const importAny = (
  actor: Actor,
  eventId: string,
  file: SpreadsheetFile,
  choices: ImportChoices | null,
  digest: string,
): Promise<Outcome<AnyWritten, ProgrammeRefusal>> =>
  (isProgramme(file) ? importProgramme : importSchedule)(actor, eventId, file, choices, digest)

/** previewAny for the way to the browser. */
export const encodedPreview = async (...input: Parameters<typeof previewAny>) =>
  encodeOutcome(await previewAny(...input))
