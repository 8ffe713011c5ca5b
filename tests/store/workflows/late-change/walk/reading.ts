// Reads the office for the walk: by plain SQL, and as its people get it. It imports nothing of a change, and nothing that a noun answers with.

import { readRoll } from "@/lib/day/attendance/queries/roll"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { allSchedules } from "@/tests/support/schedules"

/** Instants are milliseconds. */
type Span = { from: number | null; to: number | null }
/** A place on the list of an event. */
export type Place = {
  id: string
  eventId: string
  personId: string
  name: string
  post: string
  email: string
  rank: number | null
  category: string
  groupId: string | null
  duty: string
  standsForId: string | null
}
export type Meeting = Span & {
  id: string
  eventId: string
  code: string
  title: string
  roomId: string
  room: string
  agenda: string[]
  cancelled: boolean
  closed: boolean
}
/** Something that a person holds. Without a meeting and a time it lasts the whole event. `detail`: what else they have to know of it. */
export type Holding = Span & {
  sort: string
  key: string
  personId: string
  eventId: string | null
  meetingId: string | null
  detail: string | null
}
/** Without a meeting and a time it lasts the whole event, and without an event it holds everywhere. */
export type Absence = Span & {
  why: "leave" | "substitute" | "away" | "mandate" | "death"
  personId: string
  eventId: string | null
  meetingId: string | null
}
type PageLine = Span & { meetingId: string; role: string; room: string; seat?: string; away: boolean }
/** Time that something takes up: a room by a meeting or a closure, a vehicle or a driver by a trip or an outage. */
type Hold = Span & { subjectKind: string; subjectId: string; cause: string; causeId: string | null }
/** A request for a car. `arrives` and `leaves`: when its trips are at the destination; null without a car. */
type Ride = Span & {
  id: string
  meetingId: string | null
  eventId: string | null
  arrives: number | null
  leaves: number | null
}

const ms = (column: string): string => `(extract(epoch FROM ${column}) * 1000)::float8`
const span = (from: string, to: string): string => `${ms(from)} AS "from", ${ms(to)} AS "to"`
const atTime = (day: string, time: string): string => `(${day} || ' ${time}+08')::timestamptz`

const PLACES = `SELECT place.id, "eventId", "personId", name, post, email, rank, category, "groupId", duty, "standsForId"
  FROM "Participation" place JOIN "Person" person ON person.id = "personId" JOIN "Event" event ON event.id = "eventId"
  WHERE event.kind <> 'office' AND category <> 'AUDITOR' AND "listedUntil" IS NULL`

const MEETINGS = `SELECT meeting.id, meeting."eventId", code, title, ${span('"startsAt"', '"endsAt"')}, "roomId", room.name AS room,
    ARRAY(SELECT title FROM "AgendaItem" WHERE "meetingId" = meeting.id ORDER BY position) AS agenda,
    "cancelledAt" IS NOT NULL AS cancelled, coalesce(phase::text = 'closed', false) AS closed
  FROM "Meeting" meeting JOIN "Room" room ON room.id = "roomId" LEFT JOIN "MeetingState" ON "meetingId" = meeting.id`

/** For whom the leader of a bus waits, at each of its runs. */
const AWAITED = `SELECT md5(string_agg(rider."participationId" || meeting.id, '' ORDER BY rider."participationId", meeting.id))
  FROM "BusRider" rider JOIN "BusRun" USING ("busId") JOIN "Meeting" meeting ON meeting.id = "meetingId"
  WHERE "busId" = bus.id AND NOT EXISTS (SELECT FROM "Presence" leave
    WHERE leave."participationId" = rider."participationId" AND decision = 'APPROVED' AND "endedAt" IS NULL
      AND coalesce(leave."meetingId" = meeting.id, meeting."startsAt" BETWEEN "from" AND "to", true))`

/** The columns are the sort, a key, the place on a list, the meeting, the time, and a detail. */
const ON_A_LIST = `
  SELECT 'seat' AS sort, '' AS key, "participationId" AS holder, "meetingId", NULL::timestamptz AS "from", NULL::timestamptz AS "to", "seatId" AS detail
    FROM "SeatAssignment" JOIN "SeatingPlan" plan ON plan.id = "planId"
  UNION ALL SELECT 'chair', role::text, "participationId", "meetingId", NULL, NULL, NULL FROM "MeetingScope" WHERE role IN ('CHAIR', 'SPEAK')
  UNION ALL SELECT 'task', id, "ownerId", "meetingId", "dueAt", "dueAt", CASE WHEN "leadDays" IS NULL AND status <> 'DONE' THEN "leadMinutes"::text END FROM "Task" WHERE NOT "oneOff"
  UNION ALL SELECT 'backup of a task', id, "backupId", "meetingId", NULL, NULL, NULL FROM "Task" WHERE NOT "oneOff"
  UNION ALL SELECT 'area', area::text, "ownerId", NULL, NULL, NULL, NULL FROM "AreaLead"
  UNION ALL SELECT 'shift', id, "holderId", NULL, "startsAt", "endsAt", NULL FROM "DutyShift"
  UNION ALL SELECT 'contingency plan', id, "ownerId", NULL, NULL, NULL, NULL FROM "ContingencyPlan"
  UNION ALL SELECT 'liaison', unit, "participationId", NULL, NULL, NULL, NULL FROM "UnitAgent"
  UNION ALL SELECT 'crew', post->>'post', post->>'personId', "meetingId", NULL, NULL, NULL
    FROM "RunSheet", jsonb_array_elements(content->'crew') post
  UNION ALL SELECT 'teller', election.id, place.id, "meetingId", NULL, NULL, NULL
    FROM "Election" election, jsonb_array_elements_text((setup->'tellers') || (setup->'counters')) teller, "Participation" place, "Person" person
    WHERE person.id = "personId" AND person.name = teller AND place."eventId" = election."eventId"
  UNION ALL SELECT 'bed', "roomId", "participationId", NULL, ${atTime('"arrivesOn"', "22:00")}, ${atTime('"leavesOn"', "06:00")}, NULL FROM "Stay"
  UNION ALL SELECT 'bus', "busId", "participationId", NULL, NULL, NULL, NULL FROM "BusRider" WHERE "busId" IS NOT NULL
  UNION ALL SELECT 'leader of a bus', id, "leaderId", NULL, NULL, NULL, (${AWAITED}) FROM "Bus" bus
  UNION ALL SELECT 'stop of a visit', stop.id, "participationId", NULL, "startsAt", "endsAt", NULL
    FROM "VisitAttendee" JOIN "VisitStop" stop ON stop.id = "stopId"
  UNION ALL SELECT 'meal', sitting.id, place.id, NULL, "startsAt", "endsAt", NULL FROM "Sitting" sitting JOIN "Participation" place USING ("eventId")
    WHERE strpos("kitchenOrder"::text, place.id) > 0`

const LIVE_STOPS = `"TripStop" stop JOIN "Trip" trip ON trip.id = "tripId" AND trip.state <> 'CANCELLED'`

const HOLDINGS = `
  SELECT sort, key, "personId", "eventId", "meetingId", ${span('"from"', '"to"')}, detail
    FROM (${ON_A_LIST}) holding JOIN "Participation" place ON place.id = holder
  UNION ALL SELECT 'car', request.id, "personId", meeting."eventId", "meetingId", ${span("request.at", 'coalesce("backAt", request.at)')},
      (SELECT string_agg(concat("vehicleId", "driverId", '@', ${ms("stop.at")}), ' ' ORDER BY stop.at) FROM ${LIVE_STOPS}
        WHERE stop."requestId" = request.id AND stop.kind = 'PICK_UP')
    FROM "CarRider" JOIN "CarRequest" request ON request.id = "requestId" LEFT JOIN "Meeting" meeting ON meeting.id = "meetingId"
    WHERE state IN ('WAITING', 'APPROVED')
  UNION ALL SELECT 'trip', "vehicleId", "personId", NULL, NULL, ${span('"startsAt"', '"endsAt"')},
      (SELECT string_agg(DISTINCT rider."personId", ' ') FROM "TripStop" JOIN "CarRider" rider USING ("requestId") WHERE "tripId" = trip.id)
    FROM "Trip" trip JOIN "Driver" driver ON driver.id = "driverId" WHERE state <> 'CANCELLED'
  UNION ALL SELECT 'follow-up item', id, "ownerId", NULL, NULL, NULL, NULL, NULL FROM "FollowUpItem"`

const ABSENCES = (today: string): string => `
  SELECT lower(answer::text) AS why, "personId", "eventId", "meetingId", ${span('"from"', '"to"')}
    FROM "Presence" JOIN "Participation" place ON place.id = "participationId" WHERE decision = 'APPROVED' AND "endedAt" IS NULL
  UNION ALL SELECT 'away', "subjectId", NULL, NULL, ${span('"from"', '"to"')} FROM "Occupancy" WHERE role::text = 'ABSENT'
  UNION ALL SELECT 'death', "personId", NULL, NULL, NULL, NULL FROM "Death"
  UNION ALL SELECT 'mandate', "personId", NULL, NULL, NULL, NULL FROM "MandateChange" JOIN "Participation" place ON place.id = "participationId"
  UNION ALL SELECT 'mandate', "personId", NULL, NULL, NULL, NULL FROM "BodyMember" JOIN "Body" body ON body.id = "bodyId"
    WHERE kind = 'congress' AND "untilDay" < '${today}'`

const RIDES = `SELECT request.id, "meetingId", "payerEventId" AS "eventId", ${span("request.at", '"backAt"')},
    (SELECT ${ms("min(stop.at)")} FROM ${LIVE_STOPS} WHERE "requestId" = request.id AND stop.kind = 'DROP_OFF' AND leg = 'OUT') AS arrives,
    (SELECT ${ms("min(stop.at)")} FROM ${LIVE_STOPS} WHERE "requestId" = request.id AND stop.kind = 'PICK_UP' AND leg = 'BACK') AS leaves
  FROM "CarRequest" request WHERE state IN ('WAITING', 'APPROVED')`

// A trip that is made again has another id.
const HOLDS = `SELECT "subjectKind", "subjectId", cause, CASE WHEN cause::text = 'MEETING' THEN "causeId" END AS "causeId", ${span('"from"', '"to"')}
  FROM "Occupancy" WHERE "subjectKind"::text <> 'PERSON'`

const OF_CLOSED = ["MeetingState", "MeetingScope", "AgendaItem", "Register", "RegisterEntry"]
const IS_CLOSED = `IN (SELECT "meetingId" FROM "MeetingState" WHERE phase::text = 'closed')`
const CLOSED_ROWS = [
  `SELECT 'Meeting' AS name, to_jsonb(stored) AS row FROM "Meeting" stored WHERE id ${IS_CLOSED}`,
  `SELECT 'seat', to_jsonb(seat) FROM "SeatAssignment" seat JOIN "SeatingPlan" plan ON plan.id = "planId" WHERE "meetingId" ${IS_CLOSED}`,
  ...OF_CLOSED.map((name) => `SELECT '${name}', to_jsonb(stored) FROM "${name}" stored WHERE "meetingId" ${IS_CLOSED}`),
].join(" UNION ALL ")

type Tables = {
  events: { id: string; kind: string; startsOn: string; endsOn: string }[]
  places: Place[]
  meetings: Meeting[]
  holdings: Holding[]
  absences: Absence[]
  rides: Ride[]
  holds: Hold[]
  elections: { eventId: string; meetingId: string; state: string }[]
  lostSeats: { meetingId: string; seatId: string }[]
  closedRows: unknown[]
}
/** `pages`: the published schedule of each place on a list. `closedRolls`: who was expected at each closed meeting, as its register shows. */
export type Reading = Tables & { pages: Record<string, PageLine[]>; closedRolls: unknown[] }

const linesOf = (entries): PageLine[] =>
  entries
    .filter(({ removed, cancelled }) => !removed && !cancelled)
    .map(({ meetingId, role, startsAt, endsAt, room, seat, away }) => ({
      meetingId,
      role,
      from: Date.parse(startsAt),
      to: Date.parse(endsAt),
      room,
      seat: seat?.seatId,
      away: Boolean(away),
    }))

/** Everything that a change may touch. */
export async function readOffice(): Promise<Reading> {
  const now = clock.now()
  const asked = {
    events: `SELECT id, kind, "startsOn", "endsOn" FROM "Event" WHERE kind <> 'office'`,
    places: PLACES,
    meetings: MEETINGS,
    holdings: HOLDINGS,
    absences: ABSENCES(now.toISOString().slice(0, 10)),
    rides: RIDES,
    holds: HOLDS,
    elections: 'SELECT "eventId", "meetingId", state FROM "Election"',
    lostSeats: `SELECT "meetingId", jsonb_array_elements_text(settings->'closed') AS "seatId" FROM "SeatingPlan"`,
    closedRows: CLOSED_ROWS,
  }
  const lists = Object.entries(asked).map(
    ([name, sql]) => `(SELECT coalesce(jsonb_agg(found ORDER BY found::text), '[]') FROM (${sql}) found) AS "${name}"`,
  )
  const pages = Array.from(await allSchedules(), ([id, entries]) => ({ id, entries }))
  const [tables] = await db().$queryRawUnsafe<Tables[]>(`SELECT ${lists.join(", ")}`)
  const closedRolls = []
  for (const { eventId, id: meetingId } of tables.meetings.filter(({ closed }) => closed))
    closedRolls.push(
      (await readRoll({ eventId, meetingId }, now)).people
        .filter(({ expected }) => expected)
        // A corrected name also shows in past meetings.
        .map(({ name: _, ...person }) => person),
    )
  // Whoever may vote is read as the door and the head count have it.
  for (const { eventId, meetingId } of tables.elections) {
    const voters = (await readRoll({ eventId, meetingId }, now)).people.filter(({ member, away }) => member && !away)
    for (const { personId } of tables.places.filter((place) => voters.some(({ id }) => id === place.id)))
      tables.holdings.push({ sort: "vote", key: "", personId, eventId, meetingId, from: null, to: null, detail: null })
  }
  const lines = pages.map(({ id, entries }) => [id, linesOf(entries)] as const)
  return { ...tables, closedRolls, pages: Object.fromEntries(lines.filter(([, own]) => own.length > 0)) }
}

export type Message = { readonly to: string; readonly subject: string; readonly text: string }

/** The messages to people that were written after the one numbered `known`. */
export async function messagesAfter(known: number): Promise<Message[]> {
  const sent = await db().outboxMessage.findMany({ where: { number: { gt: known } }, orderBy: { number: "asc" } })
  return sent.map(({ payload }) => payload as Message)
}

/** The number of the newest message. Messages that are withdrawn leave the outbox, so they cannot be counted. */
export const lastMessage = async () => (await db().outboxMessage.aggregate({ _max: { number: true } }))._max.number ?? 0
