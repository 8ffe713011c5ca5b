import { z } from "zod"
import type { AnyRows } from "@/lib/kernel/tables/table"
import { dayOf } from "@/lib/kernel/zoned"
import type { EventFile } from "../../schema/file"

const ids = z.array(z.string()).default([])
const publishedSessions = z
  .array(z.object({ id: z.string(), startsAt: z.iso.datetime().nullable(), attend: ids, notOpenTo: ids }))
  .catch([])

/** Files of releases up to 0.5 do not say on which days people come. As in the database's upgrade, the newest published plan tells. */
export function withAbsentDays(file: EventFile, written: AnyRows): EventFile {
  const { tables } = file
  const [event] = tables.Event
  const [newest] = tables.PlanVersion.toSorted((a, b) => b.number - a.number)
  if (!event || !newest || Object(event.settings).eventType !== "ordinary") return file
  if (written.Participation?.some((place) => "absentDays" in place)) return file
  const forGroups = new Set(
    tables.MeetingScope.filter(({ role, kind }) => role === "ATTEND" && kind !== "PERSON").map((row) => row.meetingId),
  )
  const missed = new Map<string, Set<string>>()
  const sessions = publishedSessions
    .parse(Object(newest.snapshot).meetings)
    .map((meeting) => ({ ...meeting, day: meeting.startsAt && dayOf(new Date(meeting.startsAt), event.zone) }))
  for (const { day, notOpenTo } of sessions) {
    if (!day) continue
    const called = new Set(
      sessions.filter((other) => other.day === day && forGroups.has(other.id)).flatMap(({ attend }) => attend),
    )
    for (const id of notOpenTo) if (!called.has(id)) missed.set(id, (missed.get(id) ?? new Set<string>()).add(day))
  }
  const Participation = tables.Participation.map((place) => ({
    ...place,
    absentDays: [...(missed.get(place.id) ?? [])].sort(),
  }))
  return { ...file, tables: { ...tables, Participation } }
}
