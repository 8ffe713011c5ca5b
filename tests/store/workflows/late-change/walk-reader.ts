// Reads an event as its people would, for the walk. It imports nothing of the late change, and nothing that a noun answers with.

import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { storedHall } from "@/lib/core/venues/rules/stored"
import { db } from "@/lib/platform/db"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { eventFeed } from "@/lib/session/itineraries/queries/feeds/event"
import { personFeed } from "@/lib/session/itineraries/queries/feeds/person"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { textInFile } from "@/tests/support/readers/file-text"
import { accepted } from "../publishing/flow"

const ask = (sql: string) => db().$queryRawUnsafe(sql)
const keyed = (rows, read) => Object.fromEntries(rows.map((row) => [row.id, read(row)]))

/** Whatever somebody holds. `meeting` is null for what lasts the whole event; `due` is a part of it that its holder has to know. */
const ROLES = `
  SELECT 'chair or speaker ' || "meetingId" || role || position AS id, "participationId" AS holder, "meetingId" AS meeting, NULL AS due
    FROM "MeetingScope" WHERE role IN ('CHAIR', 'SPEAK') AND "participationId" IS NOT NULL
  UNION ALL SELECT 'task ' || id, "ownerId", "meetingId", "dueAt"::text FROM "Task" WHERE NOT "oneOff"
  UNION ALL SELECT 'backup of task ' || id, "backupId", "meetingId", NULL FROM "Task" WHERE NOT "oneOff"
  UNION ALL SELECT 'area ' || area, "ownerId", NULL, NULL FROM "AreaLead"
  UNION ALL SELECT 'backup of area ' || area, "backupId", NULL, NULL FROM "AreaLead"
  UNION ALL SELECT 'shift ' || id, "holderId", NULL, NULL FROM "DutyShift"
  UNION ALL SELECT 'plan ' || id, "ownerId", NULL, NULL FROM "ContingencyPlan"
  UNION ALL SELECT 'liaison ' || unit, "participationId", NULL, NULL FROM "UnitAgent"
  UNION ALL SELECT 'crew ' || "meetingId" || (post->>'post'), post->>'personId', "meetingId", NULL
    FROM "RunSheet", jsonb_array_elements(content->'crew') post`

/** Everything that a change may touch, of the only event in the database. `pages`: the lines of everybody's published schedule. */
export async function readEvent() {
  const pages = await ask(`SELECT "participationId" AS id, entries FROM "Itinerary"
    WHERE "versionId" = (SELECT id FROM "PlanVersion" WHERE status = 'PUBLISHED' ORDER BY number DESC LIMIT 1)`)
  const people =
    await ask(`SELECT place.id, "personId", name, post, rank, category::text, "groupId", duty FROM "Participation" place
    JOIN "Person" person ON person.id = "personId" ORDER BY category, "listNumber", name`)
  const meetings =
    await ask(`SELECT meeting.id, kind, "startsAt", "endsAt", "roomId", room.name AS room FROM "Meeting" meeting
    JOIN "Room" room ON room.id = "roomId" WHERE "startsAt" IS NOT NULL ORDER BY "startsAt", meeting.position`)
  const seats = await ask(`SELECT "meetingId" || ' ' || "participationId" AS id, "seatId" FROM "SeatAssignment"
    JOIN "SeatingPlan" plan ON plan.id = "planId"`)
  const linesOf = ({ entries }) =>
    entries
      .filter(({ removed }) => !removed)
      .map(({ meetingId, role, startsAt, endsAt, room, seat, away }) => ({
        meetingId,
        role,
        startsAt,
        endsAt,
        room,
        seat: seat?.seatId,
        away,
      }))
  return {
    people: keyed(people, (person) => person),
    meetings: keyed(meetings, (meeting) => meeting),
    roles: keyed(await ask(ROLES), (role) => role),
    seats: keyed(seats, ({ seatId }) => seatId),
    pages: keyed(
      pages.filter((page) => linesOf(page).length > 0),
      linesOf,
    ),
  }
}

/** Whose page or whose roles differ between two readings, among those who are on the list at the second. */
export function touchedBetween(before, after): Set<string> {
  const differ = (a, b) => JSON.stringify(a) !== JSON.stringify(b)
  // When and where a meeting is does not concern somebody who is away from it.
  const pageOf = ({ pages }, id) => pages[id]?.map((line) => (line.away ? line.meetingId : line))
  const byPage = Object.keys(after.people).filter((id) => differ(pageOf(before, id), pageOf(after, id)))
  const byRole = Object.keys({ ...before.roles, ...after.roles })
    .filter((id) => differ(before.roles[id], after.roles[id]))
    .flatMap((id) => [before.roles[id]?.holder, after.roles[id]?.holder])
  return new Set([...byPage, ...byRole].filter((id) => after.people[id]))
}

/** What the absent still hold. An absence has a meeting, or null for the whole event. */
export function heldByAbsent({ roles, seats, pages }, absences): string[] {
  return absences.flatMap(({ who, meetingId }) => {
    const missed = (meeting) => meetingId === null || meeting === meetingId
    return [
      ...Object.values(roles)
        .filter(({ holder, meeting }) => holder === who && missed(meeting))
        .map(({ id }) => id),
      ...Object.keys(seats).filter((key) => key.endsWith(who) && missed(key.split(" ")[0])),
      ...(pages[who] ?? [])
        .filter((line) => missed(line.meetingId) && (line.seat || !line.away))
        .map((line) => `page ${line.meetingId}`),
    ]
  })
}

/** The meetings at which somebody sits in the hall with nobody of their delegation beside, before or behind them. */
export async function sitsApartAt(who: string, { people, seats }): Promise<string[]> {
  const plans = await db().seatingPlan.findMany({ include: { hall: true } })
  return plans.flatMap(({ meetingId, hall }) => {
    const drawn = new Map(hallGeometry(storedHall(hall.description)).seats.map((seat) => [seat.id, seat]))
    const seatOf = (id) => drawn.get(seats[`${meetingId} ${id}`])
    const own = seatOf(who)
    if (!own || own.area === "stage") return []
    const fellows = Object.values(people).filter(({ id, groupId }) => id !== who && groupId === people[who].groupId)
    const isNear = (seat) => seat && Math.hypot(seat.x - own.x, seat.y - own.y) < 1.6
    return fellows.some(({ id }) => isNear(seatOf(id))) ? [] : meetingId
  })
}

/** Lines of pages, phones and calendars whose time, room or seat is not the present one. `phones`: whose own page is opened. */
export async function staleLines(eventId: string, { meetings, seats, pages, people }, phones: readonly string[]) {
  const isLate = ({ meetingId, startsAt, endsAt }) =>
    +new Date(startsAt) !== +meetings[meetingId].startsAt || +new Date(endsAt) !== +meetings[meetingId].endsAt
  const stale = Object.entries(pages).flatMap(([id, lines]) =>
    lines.filter(
      (line) =>
        isLate(line) ||
        line.room !== meetings[line.meetingId].room ||
        (line.seat && line.seat !== seats[`${line.meetingId} ${id}`]),
    ),
  )
  const shown = (lines) => lines.filter(({ removed, meetingId }) => !removed && meetings[meetingId])
  stale.push(...shown((await eventFeed(eventId)).lines).filter(isLate))
  for (const participationId of phones) {
    const { entries } = await ownPart({ kind: "delegate", participationId, eventId, name: "" })
    const { parts } = await personFeed(people[participationId].personId)
    stale.push(...shown([...entries, ...parts.flatMap((part) => part.entries)]).filter(isLate))
  }
  return stale
}

/** The text of a paper as it would be printed now. */
export async function paperText(actor, eventId: string, paper: object, now: Date): Promise<string> {
  const asked = documentInput.parse({ format: "xlsx", ...paper })
  const { bytes } = accepted(await printDocument(actor, eventId, asked, { now, locale: "zh-CN" }))
  return (await textInFile(bytes)).replace(/\s/g, "")
}

/** Who got the notice of a version, and the messages to people that were written after `known` others. */
export async function messagesOf(versionId: string | null, known: number) {
  const copies = versionId ? await db().noticeRecipient.findMany({ where: { notice: { versionId } } }) : []
  const sent = await db().outboxMessage.findMany({ orderBy: { id: "asc" }, skip: known })
  return { told: copies.map(({ participationId }) => participationId), mails: sent.map(({ payload }) => payload) }
}
