import { eventSettings } from "@/lib/core/events/schema"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { logsOfPeople } from "@/lib/day/attendance/queries/log"
import type { DelegateActor } from "@/lib/kernel/actor"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { recordsOfEvent } from "../rules/from-registers"
import { originOf } from "../rules/series"
import { ASSUMPTIONS, type AttendanceRecord, type Occasion, type RecordStanding } from "../schema/record"
import type { ErasedPlace } from "./erased"
import type { MayReadRecord } from "./readable"

/** `bodyId`: of this body alone. `until`: an ISO day, the last one that counts. `erased`: further places that count. */
type Reader = {
  eventId: string
  mayRead: MayReadRecord
  bodyId?: string
  until?: string
  erased?: readonly ErasedPlace[]
}

const BODY = { select: { id: true, name: true, kind: true } }

async function fromRegisters(
  personIds: readonly string[],
  from: string,
  now: Date,
  { mayRead, bodyId, until, erased = [] }: Reader,
): Promise<AttendanceRecord[]> {
  const theirs = { personId: { in: [...personIds] } }
  const closed = { endedAt: { not: null } }
  const events = await db().event.findMany({
    where: {
      bodyId,
      startsOn: { lte: until },
      endsOn: { gte: from },
      registers: { some: closed },
      OR: [{ participations: { some: theirs } }, { id: { in: erased.map(({ eventId }) => eventId) } }],
    },
    include: { body: BODY },
  })
  const records: AttendanceRecord[][] = []
  // Event by event, so that others are answered in between.
  for (const event of events) {
    const places = await db().participation.findMany({
      where: { eventId: event.id, ...theirs },
      select: { id: true, personId: true },
    })
    places.push(...erased.filter(({ eventId }) => eventId === event.id))
    if (!places.every(({ personId }) => mayRead({ eventId: event.id, personId }))) continue
    const [rows, logs, presence] = await Promise.all([
      db().register.findMany({ where: { eventId: event.id, ...closed }, orderBy: { startsAt: "asc" } }),
      logsOfPeople(places.map(({ id }) => id)),
      presenceOf(event.id),
    ])
    const registers = rows.flatMap(({ startsAt, endedAt, ...row }) =>
      startsAt && endedAt ? { ...row, startsAt, endedAt, entries: logs.get(row.meetingId) ?? [] } : [],
    )
    const persons = new Map(places.map(({ id, personId }) => [id, personId]))
    records.push(
      recordsOfEvent(
        { ...event, settings: eventSettings.parse(event.settings) },
        registers,
        presence,
        persons,
        dayOf(now, event.zone),
      ).map((record) => ({ ...record, origin: originOf(event.id, event.body) })),
    )
  }
  return records.flat()
}

const keyOf = ({ person, date, meeting }: AttendanceRecord): string => [person, date, meeting].join("\n")

/**
 * The attendance of these persons in all events from an ISO day on, by date: derived from closed registers, and entered by hand.
 * What was entered for a meeting that has a register is left out. Where two events entered the same meeting, `eventId` wins.
 */
export async function attendanceOf(
  personIds: readonly string[],
  from: string,
  now: Date,
  reader: Reader,
): Promise<AttendanceRecord[]> {
  const derived = await fromRegisters(personIds, from, now, reader)
  const rows = await db().enteredAttendance.findMany({
    where: { personId: { in: [...personIds] }, date: { gte: from, lte: reader.until } },
    orderBy: { id: "asc" },
  })
  const sources = await db().event.findMany({
    where: { id: { in: [...new Set(rows.map(({ eventId }) => eventId))] } },
    select: { id: true, body: BODY },
  })
  const bodyOf = new Map(sources.map(({ id, body }) => [id, body]))
  const ownFirst = rows
    .filter(reader.mayRead)
    .sort((a, b) => Number(b.eventId === reader.eventId) - Number(a.eventId === reader.eventId))
  const entered = ownFirst.map(({ id, eventId, byName, personId, category, standing, ...row }): AttendanceRecord => {
    return {
      ...row,
      person: personId,
      category: category as Occasion,
      standing: standing as RecordStanding,
      assumed: ASSUMPTIONS.filter((code) => row.assumed.includes(code)),
      keptColumns: keptColumns.parse(row.keptColumns),
      entered: { id, eventId, byName },
      origin: originOf(eventId, bodyOf.get(eventId) ?? null, category),
    }
  })
  const known = new Set(derived.map(keyOf))
  const once = entered.filter((record) => !known.has(keyOf(record)) && known.add(keyOf(record)))
  return [...derived, ...once]
    .filter(({ date }) => date >= from && date <= (reader.until ?? date))
    .filter(({ origin }) => reader.bodyId === undefined || origin?.bodyId === reader.bodyId)
    .sort((a, b) => a.date.localeCompare(b.date))
}

/** A delegate's own attendance since the beginning of this year. It has no reasons, because the staff of one event can open the link. */
export async function ownAttendance(
  { participationId: id, eventId }: DelegateActor,
  zone: Zone,
  now: Date,
): Promise<AttendanceRecord[]> {
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id }, select: { personId: true } })
  const from = `${dayOf(now, zone).slice(0, 4)}-01-01`
  const records = await attendanceOf([personId], from, now, { eventId, mayRead: () => true })
  return records.filter(({ summary }) => !summary).map(({ keptColumns: _, ...record }) => ({ ...record, reason: "" }))
}
