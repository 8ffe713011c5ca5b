import { bodyFor, holdsOn, memberRows } from "@/lib/core/directory/queries/bodies"
import { personFor } from "@/lib/core/directory/queries/person"
import { isLedByOffice } from "@/lib/core/directory/rules/ranked-members"
import type { BodyHead } from "@/lib/core/directory/schema/body"
import { mayCreateEvent } from "@/lib/core/events/policy"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { TAKEN_OFF } from "@/lib/core/people/queries/taken-off"
import { barredAbsences } from "@/lib/core/presence/queries/bars"
import { leaderIdsOn } from "@/lib/core/rank/queries/leaders"
import { inOrderOfRank } from "@/lib/core/rank/rules/order"
import { proposeLeaders } from "@/lib/core/rank/rules/propose"
import { placeOf } from "@/lib/core/rank/rules/titles"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import type { AttendanceRecord } from "../schema/record"
import { type ErasedPlace, loadErasedPlaces } from "./erased"
import { readableRecords } from "./readable"
import { attendanceOf } from "./records"

/** The records of one year that the actor may read. */
async function recordsOfYear(
  actor: Actor,
  personIds: readonly string[],
  year: string,
  now: Date,
  bodyId?: string,
  erased?: readonly ErasedPlace[],
): Promise<AttendanceRecord[]> {
  const reader = {
    eventId: "",
    mayRead: await readableRecords(actor, personIds),
    bodyId,
    erased,
    until: `${year}-12-31`,
  }
  return (await attendanceOf(personIds, `${year}-01-01`, now, reader)).filter(({ summary }) => !summary)
}

/** A person's attendance in one year, in the events that the actor runs. Null for those who run none, or do not see the person. */
export async function personAttendance(
  actor: Actor,
  personId: string,
  year: string,
  now: Date,
): Promise<AttendanceRecord[] | null> {
  if (!mayCreateEvent(actor) || !(await personFor(actor, personId))) return null
  return recordsOfYear(actor, [personId], year, now)
}

/** Leave that was asked for from a body's meetings that have not ended, and was not refused. */
async function comingLeave(actor: Actor, bodyId: string, today: string) {
  const event = { bodyId, endsOn: { gte: today }, archivedAt: null, ...visibleEvents(actor) }
  const rows = await db().presence.findMany({
    where: {
      participation: { event },
      answer: { not: "ATTEND" },
      endedAt: null,
      decision: { in: ["PENDING", "APPROVED"] },
    },
    select: {
      id: true,
      participationId: true,
      reason: true,
      decision: true,
      meeting: { select: { title: true } },
      participation: {
        select: { person: { select: { name: true } }, event: { select: { title: true, startsOn: true } } },
      },
    },
    orderBy: [{ participation: { event: { startsOn: "asc" } } }, { id: "asc" }],
  })
  const barred = await barredAbsences({ participationIds: rows.map(({ participationId }) => participationId) })
  return rows
    .filter(({ id }) => !barred.has(id))
    .map(({ id, reason, decision, meeting, participation: { person, event: own } }) => {
      return {
        id,
        name: person.name,
        date: own.startsOn,
        meeting: meeting?.title ?? own.title,
        reason,
        approved: decision === "APPROVED",
      }
    })
}

/** The leaders in their order. A term with a successor goes by its own roles and posts, because the office's order follows the new one. */
async function leaderIdsOfTerm({ id, name, kind }: BodyHead, today: string): Promise<string[]> {
  const { lastDay } = await db().body.findUniqueOrThrow({ where: { id }, select: { lastDay: true } })
  if (lastDay === null) return leaderIdsOn(today)
  const day = lastDay < today ? lastDay : today
  if (!isLedByOffice(kind)) return leaderIdsOn(day)
  const members = await memberRows(db(), { bodyId: id, category: "DEPUTY", ...holdsOn(day) })
  const candidates = members.map((member, listNumber) => ({
    ...member,
    isGone: false,
    stored: [],
    memberships: [{ ...member, kind, listNumber, holds: true }],
  }))
  return proposeLeaders(candidates, placeOf(name)).map(({ personId }) => personId)
}

/** The day in whose year a body's attendance opens: today, or that of an ended term's last meeting. */
export async function defaultAttendanceDay(actor: Actor, bodyId: string, today: string): Promise<string> {
  const last = await db().event.findFirst({
    where: {
      bodyId,
      body: { lastDay: { lt: today } },
      meetings: { some: { cancelledAt: null } },
      AND: visibleEvents(actor),
    },
    select: { startsOn: true },
    orderBy: { startsOn: "desc" },
  })
  return last?.startsOn ?? today
}

/**
 * Attendance and leave across a body's meetings of one year, as far as the actor runs them. `withheld`: the number of its meetings
 * of that year that the actor does not run. Null for those who run no events, or do not keep the body.
 */
export async function bodyAttendance(
  actor: Actor,
  bodyId: string,
  { year, today }: { year: string; today: string },
  now: Date,
) {
  const body = mayCreateEvent(actor) ? await bodyFor(actor, bodyId) : null
  if (!body) return null
  const ofYear = { bodyId, startsOn: { lte: `${year}-12-31` }, endsOn: { gte: `${year}-01-01` } }
  const concerned = [
    { memberships: { some: { bodyId } } },
    { participations: { some: { event: ofYear, NOT: TAKEN_OFF, tasksOnly: false } } },
  ]
  const persons = await db().person.findMany({
    where: { OR: concerned, AND: await joinablePersons(db(), actor) },
    select: { id: true, name: true, memberships: { where: { bodyId }, orderBy: { fromDay: "desc" }, take: 1 } },
    orderBy: { name: "asc" },
  })
  const people = inOrderOfRank(persons, await leaderIdsOfTerm(body, today), ({ id, memberships }) => ({
    personId: id,
    inBody: memberships[0]?.rank,
  })).map(({ id, name, memberships }) => ({ personId: id, name, groupName: memberships[0]?.delegation ?? "" }))
  const erased = await loadErasedPlaces(bodyId, year)
  const erasedPersons = new Map(erased.map((place) => [place.personId, place]))
  for (const { personId, name, groupName } of erasedPersons.values())
    people.push({ personId, name, groupName: body.kind === "congress" ? groupName : "" })
  const [records, leave, meetings, all] = await Promise.all([
    recordsOfYear(
      actor,
      people.map(({ personId }) => personId),
      year,
      now,
      bodyId,
      erased,
    ),
    comingLeave(actor, bodyId, today),
    db().event.findMany({
      where: { ...ofYear, ...visibleEvents(actor) },
      select: { id: true, title: true, startsOn: true },
      orderBy: { startsOn: "desc" },
    }),
    db().event.count({ where: ofYear }),
  ])
  return {
    body,
    people,
    erasedIds: new Set(erasedPersons.keys()),
    records,
    leave,
    meetings,
    withheld: all - meetings.length,
  }
}
