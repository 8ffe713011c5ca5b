import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { mayRunEvent } from "@/lib/core/events/policy"
import type { EventHead } from "@/lib/core/events/schema"
import { inEventAs } from "@/lib/core/events/store/lock"
import { groupedPeople } from "@/lib/core/people/queries/participants"
import type { Actor } from "@/lib/kernel/actor"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { readableRecords } from "../queries/readable"
import type { enterRecordsInput, removeRecordInput } from "../schema/inputs"
import type { AttendanceRecord } from "../schema/record"

/** Writes records by person id. They replace those that this event entered for the same day and meeting. Returns how many. */
async function writeRecords(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  records: readonly AttendanceRecord[],
  now: Date,
): Promise<Outcome<number>> {
  const early = records.find(({ date }) => date > dayOf(now, event.zone))
  if (early) return refuse({ code: "attendance_in_future", date: early.date })
  await tx.$executeRaw`
    DELETE FROM "EnteredAttendance" WHERE "eventId" = ${event.id} AND ("personId", date, meeting) IN (
      SELECT person, date, meeting FROM jsonb_to_recordset(${JSON.stringify(records)}::jsonb) AS given (person text, date text, meeting text))`
  const personIds = [...new Set(records.map(({ person }) => person))]
  const elsewhere = await tx.enteredAttendance.findMany({
    where: { personId: { in: personIds }, eventId: { not: event.id } },
    select: { eventId: true, personId: true, date: true, meeting: true },
  })
  // What the actor cannot read does not stand in their way.
  const readable = elsewhere.filter(await readableRecords(actor, personIds, tx))
  const taken = new Set(readable.map(({ personId, date, meeting }) => [personId, date, meeting].join("\n")))
  const fresh = records.filter(({ person, date, meeting }) => !taken.has([person, date, meeting].join("\n")))
  const data = fresh.map((record) => ({
    ...pick(record, ["date", "meeting", "category", "standing", "approved", "reason", "askedOn"]),
    personId: record.person,
    eventId: event.id,
    byName: actor.name,
  }))
  return accept((await tx.enteredAttendance.createMany({ data, skipDuplicates: true })).count)
}

/** Enters a meeting or an activity for some people. Refusals: nobody_ticked, no_such_person, attendance_in_future, attendance_elsewhere. */
export const enterRecords = (
  actor: Actor,
  { eventId, participationIds, ...fields }: z.output<typeof enterRecordsInput>,
  now: Date,
) =>
  inEventAs(actor, eventId, mayRunEvent, async (tx, event) => {
    if (participationIds.length === 0) return refuse({ code: "nobody_ticked" })
    const people = await groupedPeople(eventId, tx, participationIds)
    if (people.length < new Set(participationIds).size) return refuse({ code: "no_such_person" })
    const records = people.map(({ personId }) => ({
      ...fields,
      person: personId,
      approved: fields.standing === "leave",
      askedOn: "",
    }))
    const written = await writeRecords(tx, actor, event, records, now)
    if (!written.ok) return written
    if (written.value < records.length) return refuse({ code: "attendance_elsewhere" })
    const after = { names: people.map(({ name }) => name), time: fields.date, standing: fields.standing }
    await writeAudit(tx, actor, {
      eventId,
      action: "attendance.create",
      subject: { kind: "event", id: eventId, title: fields.meeting },
      after: {
        ...after,
        _part: fingerprint([fields.date, fields.meeting, ...participationIds].sort().join()),
        _unlisted: true,
      },
    })
    return accept(null)
  })

/** Removes an entered record that the actor may read. The audit log keeps it. Refuses no_such_entry. */
export const removeRecord = (actor: Actor, { eventId, recordId: id }: z.output<typeof removeRecordInput>) =>
  inEventAs(actor, eventId, mayRunEvent, async (tx) => {
    const row = await tx.enteredAttendance.findFirst({
      where: { id, OR: [{ eventId }, { person: { participations: { some: { eventId } } } }] },
      include: { person: { select: { name: true } } },
    })
    const mayRead = row && (await readableRecords(actor, [row.personId], tx))
    if (!row || !mayRead?.(row)) return refuse({ code: "no_such_entry" })
    await tx.enteredAttendance.delete({ where: { id } })
    const before = { title: row.meeting, time: row.date, standing: row.standing }
    await writeAudit(tx, actor, {
      eventId,
      action: "attendance.delete",
      subject: { kind: "person", id: row.personId, title: row.person.name },
      before,
    })
    return accept(null)
  })
