import type { Say } from "next-intl"
import type { OfficeEntry } from "@/lib/core/contracts/calendar"
import { maySeeEvent } from "@/lib/core/events/policy"
import { eventsOf } from "@/lib/core/events/queries/list"
import { postedMeetings } from "@/lib/core/events/queries/sharing"
import type { EventLine } from "@/lib/core/events/schema"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { draftSlots, findGroupSlots, type GroupSlot } from "@/lib/core/meetings/rules/group-slots"
import { kindRules, MEETING_KINDS } from "@/lib/core/meetings/schema/kinds"
import { roomsFor } from "@/lib/core/venues/queries/rooms"
import type { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId, isLinkHolder, isOfficer } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { bookingDtos } from "@/lib/schedule/bookings/queries/dto"
import { HOLDING } from "@/lib/schedule/bookings/schema"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import { foldMeetings, type Heading, type SessionMeeting } from "../rules/weekly/fold"
import type { WeeklyItem } from "../schema/weekly"

/** Meals appear only in the schedule of the session. */
const MEALS = MEETING_KINDS.filter((kind) => kindRules(kind).meal === "isMeal")

/**
 * The entries of the office's week between two instants (minutes since the epoch), as this reader may see them:
 * bookings (confidential ones of others with time and place only), small meetings and, if requested, the meetings of the sessions
 * the reader may see: as published, or as drafted (`draft`) where nothing is published yet. Parallel meetings under one heading are one entry. Empty for delegates. `t` translates
 * `bookings`.
 */
export async function weeklyItems(
  actor: Actor,
  { from, to, sessions }: { from: number; to: number; sessions: boolean },
  t: Say<"bookings">,
): Promise<WeeklyItem[]> {
  if (isLinkHolder(actor)) return []
  const touching = { startsAt: { lt: fromMinutes(to) }, endsAt: { gt: fromMinutes(from) } }
  const [bookings, rooms, meetings, small] = await Promise.all([
    bookingDtos(actor, { ...touching, status: { in: [...HOLDING] } }),
    roomsFor(actor),
    sessions ? meetingsOf(actor, touching) : { own: [], headings: new Map<string, Heading>() },
    smallMeetings(actor, touching, t),
  ])
  const names = new Map(rooms.map((room) => [room.id, room.name]))
  const words = { comma: t("weekly.comma"), andOthers: t("weekly.andOthers") }
  const folded = foldMeetings(
    meetings.own.map(({ roomId, ...meeting }) => ({ ...meeting, place: names.get(roomId ?? "") ?? "" })),
    meetings.headings,
    words,
  )
  return [
    ...small,
    ...folded.map((meeting) => ({ ...meeting, confidential: false, requested: false })),
    ...bookings.map(
      (booking): WeeklyItem => ({
        id: booking.id,
        from: booking.from,
        to: booking.to,
        title: booking.title,
        confidential: booking.confidential,
        places: [names.get(booking.roomId) ?? ""],
        people: peopleWords(booking.people, t),
        chair: booking.bookedByName,
        note: booking.note,
        session: "",
        requested: booking.status === "REQUESTED",
        draft: false,
        contested: booking.contested,
      }),
    ),
  ]
}

/** An entry of another noun as the week lists it. */
export const weeklyItemOf = (
  { id, from, to, title, place, people, leaderName, requested }: OfficeEntry,
  t: Say<"bookings">,
): WeeklyItem => ({
  id,
  from,
  to,
  title,
  places: [place],
  people: peopleWords(
    people.map(({ name }) => ({ name, required: true })),
    t,
  ),
  chair: leaderName,
  requested,
  note: "",
  session: "",
  confidential: false,
  draft: false,
  contested: false,
})

const PEOPLE_NAMED = 6

/** "王伟、李强等 9 人". Optional people are not counted. */
function peopleWords(people: readonly { name: string; required: boolean }[], t: Say<"bookings">): string {
  const names = people.flatMap(({ name, required }) => (required ? name : []))
  const named = names.slice(0, PEOPLE_NAMED).join(t("weekly.comma"))
  return names.length > PEOPLE_NAMED ? t("weekly.people", { named, count: names.length }) : named
}

type Touching = { startsAt: { lt: Date }; endsAt: { gt: Date } }

/**
 * Small meetings as they stand. Like bookings they are on everybody's list; only those who may open one read its remarks and who
 * comes. Of a restricted one the others read time and place.
 */
async function smallMeetings(actor: Actor, touching: Touching, t: Say<"bookings">): Promise<WeeklyItem[]> {
  if (isLinkHolder(actor) || (actor.kind === "user" && isOfficer(actor.role))) return []
  const participations = {
    where: { category: { in: ["DEPUTY", "SPEAKER", "OBSERVER", "INVITED"] }, standsForId: null },
    orderBy: [{ rank: "asc" }, { id: "asc" }],
    select: { person: { select: { name: true } } },
  } satisfies Prisma.Event$participationsArgs
  const members = { where: { userId: actorId(actor) }, select: { areas: true } }
  const rows = await db().meeting.findMany({
    where: { ...touching, cancelledAt: null, event: { kind: "meeting" } },
    include: { room: true, confirmation: true, event: { select: { participations, members } } },
  })
  const posted = await db().event.findMany({
    where: { id: { in: rows.map(({ eventId }) => eventId) }, ...(await postedMeetings()) },
    select: { id: true },
  })
  return rows.flatMap(({ id, startsAt, endsAt, room, confirmation, event, note, ...row }): WeeklyItem[] => {
    if (!startsAt || !endsAt) return []
    const mayOpen = maySeeEvent(actor, event.members[0] ?? null)
    const confidential = !posted.some((other) => other.id === row.eventId)
    const { title, chairText } = mayOpen || !confidential ? row : { title: "", chairText: "" }
    const people = event.participations.map(({ person }) => ({ name: person.name, required: true }))
    const item = { id, title, from: toMinutes(startsAt), to: toMinutes(endsAt), places: room ? [room.name] : [] }
    return [
      {
        ...item,
        people: mayOpen ? peopleWords(people, t) : t("approvals.expected", { count: people.length }),
        chair: chairText,
        note: mayOpen ? note : "",
        session: "",
        confidential,
        requested: confirmation?.status === "REQUESTED" && confirmation.roomId === room?.id,
        draft: false,
        contested: confirmation?.status === "DECLINED" && confirmation.roomId === room?.id,
      },
    ]
  })
}

type Own = Omit<SessionMeeting, "place"> & { roomId: string | null; draft: boolean }
type Found = { own: Own[]; headings: Map<string, Heading> }

/** When and where, without who comes and the remarks. */
const outlineOf = ({ own, headings }: Found): Found => ({
  own: own.map((meeting) => ({ ...meeting, people: "", chair: "", note: "" })),
  headings: new Map([...headings].map(([id, { title }]) => [id, { title, people: "" }])),
})

/**
 * Meetings of the sessions that this actor knows of, with the headings above them: as published, or as drafted where a session
 * has no published version yet. Those of colleagues come in outline.
 */
async function meetingsOf(actor: Actor, touching: Touching): Promise<Found> {
  const events = await eventsOf(actor, false)
  const read = (some: readonly EventLine[]): Promise<Found[]> =>
    Promise.all([
      publishedMeetings(
        some.filter((event) => event.publishedVersion !== null),
        touching,
      ),
      draftedMeetings(
        some.filter((event) => event.publishedVersion === null).map(({ id }) => id),
        touching,
      ),
    ])
  const others = events.filter(({ mayOpen }) => !mayOpen)
  const found = [
    ...(await read(events.filter(({ mayOpen }) => mayOpen))),
    ...(others.length > 0 ? (await read(others)).map(outlineOf) : []),
  ]
  return { own: found.flatMap(({ own }) => own), headings: new Map(found.flatMap(({ headings }) => [...headings])) }
}

async function publishedMeetings(events: readonly { id: string }[], { startsAt, endsAt }: Touching): Promise<Found> {
  const rows = await db().$queryRaw<{ snapshot: unknown }[]>`
    SELECT snapshot FROM (
      SELECT DISTINCT ON ("eventId") snapshot FROM "PlanVersion"
      WHERE status = 'PUBLISHED' AND "eventId" = ANY(${events.map(({ id }) => id)})
      ORDER BY "eventId", number DESC
    ) latest
    WHERE EXISTS (
      SELECT 1 FROM jsonb_array_elements(snapshot->'meetings') one
      WHERE one->>'startsAt' < ${startsAt.lt.toISOString()} AND one->>'endsAt' > ${endsAt.gt.toISOString()}
    )`
  const found = rows.map(({ snapshot }): [Own[], [string, Heading][]] => {
    const plan = planFormat.open(snapshot)
    const planned = plan.meetings.filter((meeting) => !meeting.cancelled)
    const slots = findGroupSlots(plan.meetings)
    const own = planned.flatMap((meeting): Own[] => {
      if (!meeting.startsAt || !meeting.endsAt || MEALS.some((kind) => kind === meeting.kind)) return []
      const from = new Date(meeting.startsAt)
      const to = new Date(meeting.endsAt)
      if (from >= startsAt.lt || to <= endsAt.gt) return []
      const { id, title, roomId, scopeText: people, chairText: chair, note } = meeting
      const parentId = slots.get(id)?.id ?? null
      const times = { from: toMinutes(from), to: toMinutes(to) }
      const session = plan.event.shortTitle
      return [{ id, parentId, title, ...times, roomId, people, chair, note, session, contested: false, draft: false }]
    })
    return [own, slotHeadings(slots)]
  })
  return { own: found.flatMap(([own]) => own), headings: new Map(found.flatMap(([, headings]) => headings)) }
}

/** The list treats each slot as the heading of its meetings. */
const slotHeadings = (slots: ReadonlyMap<string, GroupSlot<{ scopeText: string }>>): [string, Heading][] =>
  Array.from(slots.values(), ({ id, title, heading }) => [id, { title, people: heading?.scopeText ?? "" }])

async function draftedMeetings(eventIds: readonly string[], touching: Touching): Promise<Found> {
  const where = { eventId: { in: [...eventIds] }, cancelledAt: null }
  const rows = await db().meeting.findMany({
    where: { ...where, ...touching, kind: { notIn: MEALS } },
    include: { event: { select: { shortTitle: true } } },
    orderBy: [{ startsAt: "asc" }, { position: "asc" }, { id: "asc" }],
  })
  const eventsWithSeveral = [...groupedBy(rows, ({ eventId }) => eventId)].filter(([, own]) => own.length > 1)
  const plans = await Promise.all(eventsWithSeveral.map(([eventId]) => meetingPlansOf(eventId)))
  const slots = new Map(plans.flatMap((meetings) => [...draftSlots(meetings)]))
  const lost = await db().occupancy.findMany({
    where: { cause: "MEETING", causeId: { in: rows.map((row) => row.id) }, subjectKind: "ROOM", exclusive: false },
    select: { causeId: true },
  })
  const contested = new Set(lost.map((row) => row.causeId))
  const own = rows.flatMap((row): Own[] =>
    row.startsAt && row.endsAt
      ? [
          {
            id: row.id,
            parentId: slots.get(row.id)?.id ?? null,
            title: row.title,
            from: toMinutes(row.startsAt),
            to: toMinutes(row.endsAt),
            roomId: row.roomId,
            people: row.scopeText,
            chair: row.chairText,
            note: row.note,
            session: row.event.shortTitle,
            contested: contested.has(row.id),
            draft: true,
          },
        ]
      : [],
  )
  return { own, headings: new Map(slotHeadings(slots)) }
}
