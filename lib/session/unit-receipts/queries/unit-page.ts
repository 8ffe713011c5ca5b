import { isCalledOff, isPastReplies } from "@/lib/core/events/queries/closed"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { beforeMove } from "@/lib/core/notices/queries/said-about"
import { db, type Tx } from "@/lib/platform/db"
import { withPresentJoinDetails } from "@/lib/session/itineraries/queries/notice-text"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { publishedCalls } from "@/lib/session/itineraries/rules/calls"
import { placeOf } from "@/lib/session/itineraries/rules/diff"
import type { UnitMember } from "../schema"

/** What has become of an answer that is the unit's word. `refusal`: the office's reason; null unless it was refused. */
type ReplyMark = { readonly id: string; readonly isBeforeMove: boolean; readonly refusal: string | null }
export type ReplyMarks = ReadonlyMap<string, ReplyMark>

/** Approved leave and substitutes hold for the new time and place too, but a yes is given again. */
export const awaitsConfirming = ({ id, standing }: UnitMember, marks: ReplyMarks): boolean =>
  (standing === "attends" || standing === "unanswered") && marks.get(id)?.isBeforeMove === true

/** The marks of these members, by their id. An answer of their own has none. Callers check permissions. */
export async function replyMarksOf(members: readonly UnitMember[], tx: Tx = db()): Promise<ReplyMarks> {
  const ids = members.flatMap(({ reply, presenceId }) =>
    presenceId && reply?.presenceId === presenceId ? presenceId : [],
  )
  if (ids.length === 0) return new Map()
  const marks = await tx.$queryRaw<ReplyMark[]>`
    SELECT said."participationId" AS id, ${beforeMove()} AS "isBeforeMove",
      CASE WHEN said.decision = 'REFUSED' THEN said."decisionNote" END AS refusal
    FROM "Presence" said WHERE said.id = ANY(${ids})`
  return new Map(marks.map((mark) => [mark.id, mark]))
}

/** What a unit answers about: the published hours and places of its people, and the latest notice that asks them. Callers check permissions. */
export async function occasionFor(
  event: EventHead,
  { units, members }: { readonly units: readonly string[]; readonly members: readonly Pick<UnitMember, "id">[] },
  now: Date,
  kind?: "PUBLISHED",
) {
  const ids = members.map(({ id }) => id)
  const eventId = event.id
  const isSmall = isSmallMeeting(event)
  const [published, notice, isOff, isOver, hotels, sittings] = await Promise.all([
    latestPublished(db(), eventId),
    db().notice.findFirst({
      where: {
        eventId,
        kind,
        wantsAnswer: true,
        asksAbout: "EVENT",
        recipients: { some: { participationId: { in: ids } } },
      },
      select: { kind: true, title: true, body: true },
      orderBy: { id: "desc" },
    }),
    isCalledOff(eventId),
    isPastReplies(eventId, null, now),
    db().hotel.count({ where: { eventId } }),
    db().sitting.count({ where: { eventId } }),
  ])
  const { meetings = [], rooms = [], people = [] } = published?.snapshot ?? {}
  const own = new Set(ids)
  const expected = new Set(meetings.flatMap(({ attend, chair, speak }) => [...attend, ...chair, ...speak]))
  const isExcused =
    Boolean(published) && ids.length === 0 && !people.some(({ id, unit }) => units.includes(unit) && expected.has(id))
  const theirs = (isExcused ? [] : meetings).filter(
    ({ cancelled, attend, chair, speak }) =>
      isSmall || (!cancelled && [...attend, ...chair, ...speak].some((id) => own.has(id))),
  )
  const spans = theirs.flatMap((meeting): { startsAt: string | null; endsAt: string | null }[] => {
    const calls = publishedCalls(meeting, event.zone)
    const coming = [...meeting.attend, ...meeting.chair, ...meeting.speak].filter((id) => own.has(id))
    return calls.size > 0 && coming.length > 0 ? coming.map((id) => calls.get(id) ?? meeting) : [meeting]
  })
  const times = spans.flatMap(({ startsAt, endsAt }) => (startsAt && endsAt ? [startsAt, endsAt].map(Date.parse) : []))
  const body = isSmall && notice?.kind === "PUBLISHED" ? withPresentJoinDetails(notice.body, theirs[0]) : undefined
  const places = rooms
    .filter(({ id }) => theirs.some(({ roomId }) => roomId === id))
    .map(({ venueName, name }) => (isSmall ? placeOf({ venue: venueName, room: name }) : venueName))
  return {
    event,
    isCalledOff: isOff,
    isExcused,
    isOver,
    notice: isOff || isOver ? null : notice && { ...notice, body: body ?? notice.body },
    hours: times.length > 0 ? { from: new Date(Math.min(...times)), to: new Date(Math.max(...times)) } : null,
    isCalledLater:
      times.length > 0 && theirs.some(({ startsAt }) => startsAt && Date.parse(startsAt) < Math.min(...times)),
    places: [...new Set(places)].filter(Boolean),
    // A session asks for receipts before it has booked either.
    asks: { nights: !isSmall || hotels > 0, diet: !isSmall || sittings > 0 },
  }
}
export type Occasion = Awaited<ReturnType<typeof occasionFor>>
