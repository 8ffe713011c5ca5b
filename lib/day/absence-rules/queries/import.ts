import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import type { Judged } from "@/lib/core/imports/rules/judge"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import type { Preview } from "@/lib/core/imports/schema/preview"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { namedPeople } from "@/lib/day/attendance/queries/page-data"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { noteText, readingNotes } from "../rules/notes"
import { matchedTo, planRecords, type RecordWrites } from "../rules/plan-import"
import { RECORDS, type RecordRow, recordContext } from "../rules/read/list"
import { readAttendance } from "../rules/read-records"
import { readableRecords } from "./readable"

const SEX_WORDS = { MALE: ["男性", "M"], FEMALE: ["女性", "F"], unknown: [] } as const

/** `locale`: that of the sentences on what was assumed. */
export type RecordsInput = ImportInput & { readonly eventId: string; readonly locale: Locale }

/** Compares a file with the records as stored in `tx`. The caller has checked the right. Refuses as `planImport`. */
export async function plannedRecords(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  input: RecordsInput,
  now: Date,
): Promise<Outcome<Planned<RecordWrites>>> {
  const meetings = await tx.meeting.findMany({
    where: { eventId: event.id, cancelledAt: null },
    select: { title: true, kind: true, startsAt: true },
    orderBy: [{ startsAt: "asc" }, { id: "asc" }],
  })
  const scheduled = meetings.flatMap(({ title, kind, startsAt }) =>
    startsAt ? { title, kind, day: dayOf(startsAt, event.zone), time: timeOf(startsAt, event.zone) } : [],
  )
  const context = recordContext(dayOf(now, event.zone), scheduled, event)
  async function judge(rows: readonly RecordRow[]): Promise<Judged<RecordWrites>> {
    const sexes = new Map((await participantsOf(event.id, tx)).map(({ personId, sex }) => [personId, sex]))
    const people = (await namedPeople(event.id, tx)).map(({ personId, name, plainName, unit, groupName }) => ({
      id: personId,
      name: plainName,
      phone: "",
      belongs: [unit, groupName, splitAnnotation(name).annotation],
      label: name,
      known: { group: [groupName], sex: SEX_WORDS[sexes.get(personId) ?? "unknown"] },
    }))
    const read = readAttendance(rows, context)
    const records = matchedTo(people, read.records)
    const personIds = [...new Set(records.map(({ person }) => person))]
    const days = [...new Set(records.map(({ date }) => date))]
    const entered = await tx.enteredAttendance.findMany({ where: { personId: { in: personIds }, date: { in: days } } })
    // What the actor cannot read does not stand in their way.
    const stored = entered.filter(await readableRecords(actor, personIds, tx)).map((row) => ({
      ...row,
      isOwn: row.eventId === event.id,
      keptColumns: keptColumns.parse(row.keptColumns),
    }))
    const t = wordsFor(input.locale, "absenceRules")
    const texts = [...read.notes, ...readingNotes(records, read.named)].map((note) => noteText(note, t, input.locale))
    return {
      writes: planRecords(records, stored, context.today),
      notes: texts.map((text) => ({ code: "attendance_assumed", data: { text } })),
    }
  }
  return planImport(tx, { list: RECORDS, context, judge }, input)
}

/** What importing a file of attendance would do. Refusals: no_such_event, and as `planImport`. */
export async function previewRecords(actor: Actor, input: RecordsInput, now: Date): Promise<Outcome<Preview>> {
  const access = await eventFor(actor, input.eventId)
  if (!access || !mayRunEvent(actor, access.membership)) return refuse({ code: "no_such_event" })
  const planned = await plannedRecords(db(), actor, access.event, input, now)
  return planned.ok ? accept(planned.value.preview) : planned
}

/** previewRecords for the way to the browser. */
export const encodedRecordsPreview = async (...input: Parameters<typeof previewRecords>) =>
  encodeOutcome(await previewRecords(...input))
