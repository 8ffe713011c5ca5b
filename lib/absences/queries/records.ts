import { logsOfPeople } from "@/lib/attendance/queries/log"
import { eventSettings } from "@/lib/events/schema"
import type { DelegateActor } from "@/lib/kernel/actor"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { presenceOf } from "@/lib/presence/queries/presence"
import { recordsOfEvent } from "../rules/from-registers"
import type { AttendanceRecord, Occasion, RecordStanding } from "../schema/record"

async function fromRegisters(personIds: readonly string[], from: string, now: Date): Promise<AttendanceRecord[]> {
  const theirs = { personId: { in: [...personIds] } }
  const closed = { endedAt: { not: null } }
  const events = await db().event.findMany({
    where: { endsOn: { gte: from }, registers: { some: closed }, participations: { some: theirs } },
  })
  const records: AttendanceRecord[][] = []
  // Event by event, so that others are answered in between.
  for (const event of events) {
    const places = await db().participation.findMany({
      where: { eventId: event.id, ...theirs },
      select: { id: true, personId: true },
    })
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
      ),
    )
  }
  return records.flat()
}

const keyOf = ({ person, date, meeting }: AttendanceRecord): string => [person, date, meeting].join("\n")

/**
 * The attendance of these persons in all events from an ISO day on, by date: derived from closed registers, and entered by hand.
 * What was entered for a meeting that has a register is left out. Callers check permissions.
 */
export async function attendanceOf(personIds: readonly string[], from: string, now: Date): Promise<AttendanceRecord[]> {
  const derived = await fromRegisters(personIds, from, now)
  const rows = await db().enteredAttendance.findMany({
    where: { personId: { in: [...personIds] }, date: { gte: from } },
    orderBy: { id: "asc" },
  })
  const entered = rows.map(({ id, eventId, byName, personId, category, standing, ...row }): AttendanceRecord => {
    return {
      ...row,
      person: personId,
      category: category as Occasion,
      standing: standing as RecordStanding,
      entered: { id, eventId, byName },
    }
  })
  const known = new Set(derived.map(keyOf))
  return [...derived.filter(({ date }) => date >= from), ...entered.filter((record) => !known.has(keyOf(record)))].sort(
    (a, b) => a.date.localeCompare(b.date),
  )
}

/** A delegate's own attendance since the beginning of this year. */
export async function ownAttendance(
  { participationId: id }: DelegateActor,
  zone: Zone,
  now: Date,
): Promise<AttendanceRecord[]> {
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id }, select: { personId: true } })
  return (await attendanceOf([personId], `${dayOf(now, zone).slice(0, 4)}-01-01`, now)).filter(
    ({ summary }) => !summary,
  )
}
