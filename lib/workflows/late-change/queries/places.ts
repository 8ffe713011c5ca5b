import type { AnswerLine, Named } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import type { KnownPlan } from "@/lib/core/meetings/queries/known-plan"
import { parallelGroups } from "@/lib/core/meetings/rules/parallel-groups"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { scopeOfPart } from "@/lib/core/presence/rules/scope"
import { plainRooms } from "@/lib/core/venues/queries/rooms"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { RoomDto } from "@/lib/core/venues/schema"
import { resolveLocalTime } from "@/lib/kernel/clock-change"
import { type Interval, toMinutes } from "@/lib/kernel/interval"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { Sentence } from "@/lib/kernel/sentence"
import { instantOf } from "@/lib/kernel/zoned"
import { runAside } from "@/lib/platform/aside"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { rearrangedWithoutRoom } from "@/lib/schedule/arrangement/queries/without-room"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { Before } from "../rules/before"
import { withFollowers } from "../rules/followers"
import { placeText } from "../rules/place-text"
import { touchedOf, withMeetings } from "../rules/touched"
import type { ChangeInput, WhatHappened } from "../schema"
import type { AnswerPart, MeetingTouched, PlaceLine } from "../schema/lines"
import { loadKnownPlaces } from "./known-places"
import { LAST_DAY, supposeLastDay } from "./last-day"
import { clashesOf } from "./problems"

const search = runAside("lib/schedule/arrangement/queries/without-room", { rearrangedWithoutRoom })

/** Where meetings are to go. */
export type NewPlaces = {
  readonly subject: Named
  readonly places: readonly PlaceLine[]
  /** Meetings for which no place was found. */
  readonly nowhere: readonly MeetingTouched[]
  readonly cancelled: readonly MeetingTouched[]
  /** The choice of the meetings that move along, or of what a new last day means for each. */
  readonly offers: AnswerPart
  /** The clashes with the published schedule, and the unpublished moves that are replaced. */
  readonly warnings: readonly AnswerLine[]
}
type Moved = {
  readonly meetings: readonly MeetingPlan[]
  readonly why: ReadonlyMap<string, readonly Sentence[]>
  readonly nowhere: readonly MeetingTouched[]
  readonly cancelled?: readonly MeetingPlan[]
  readonly offers?: readonly AnswerLine[]
}

/** The key of the offer to move the other groups of a slot too. */
const WHOLE_SLOT = "slot"

const say = wordsOf("lateChange")

/** The desk's own part among the answers: the offer to move what follows a meeting. */
export const FOLLOWERS = { noun: "late-change", title: () => say((t) => t("follow.title")) }

/**
 * Where meetings go when one gets another time, a room is lost or the event ends on another day.
 * Null when there is no such meeting, room or day. With `read`, it also looks for clashes.
 */
export async function newPlaces(
  before: Before,
  input: ChangeInput,
  now: Date,
  tx: Tx,
  read?: KnownPlan,
): Promise<NewPlaces | null> {
  const { meetings: plans } = before
  const rooms = await plainRooms(tx)
  const subject = subjectOf(input.happened, before, rooms)
  const known = await loadKnownPlaces(tx, before.event.id)
  const published = (await latestPublished(tx, before.event.id))?.snapshot.meetings
  const start = { ...before, meetings: plans.map(known) }
  const searched = published && start.meetings.filter(({ id }) => published.some((meeting) => meeting.id === id))
  const found = subject && (await movedBy(start, input, now, searched))
  // The parts of a meeting go back with it from where only the draft has them.
  const parts = plans.filter(
    (old) =>
      known(old) !== old &&
      found?.meetings.some(({ id }) => id === old.parentId) &&
      found.meetings.every(({ id }) => id !== old.id),
  )
  const moved = found && { ...found, meetings: [...found.meetings, ...parts.map(known)] }
  if (!subject || !moved) return null
  const roomOf = new Map(rooms.map((room) => [room.id, roomTitle(room)]))
  const placeOf = ({ from, to, roomId }: MeetingPlan) => ({ from, to, roomId, room: roomOf.get(roomId ?? "") ?? "" })
  const places = moved.meetings.flatMap((meeting): PlaceLine[] => {
    const old = plans.find(({ id }) => id === meeting.id)
    if (!old) return []
    const why = moved.why.get(meeting.id) ?? []
    return [
      {
        ...touchedOf(meeting),
        revision: old.revision,
        was: placeOf(known(old)),
        is: placeOf(meeting),
        why,
        ...(known(old) !== old && { drafted: placeOf(old) }),
      },
    ]
  })
  const replaced = plans
    .filter((old) => known(old) !== old && moved.meetings.some(({ id }) => id === old.id))
    .map(
      (old): AnswerLine => ({
        key: `draft ${old.id}`,
        tone: "warning",
        words: say((t, locale) =>
          t("place.replacesDraft", {
            title: old.title,
            place: placeText(placeOf(old), before.event.zone, locale, t("place.noTime")),
          }),
        ),
      }),
    )
  const { by, title } =
    input.happened.what === "days" ? LAST_DAY : { by: `${FOLLOWERS.noun}.followers`, title: FOLLOWERS.title }
  const after = { ...start, meetings: withMeetings(start.meetings, [...moved.meetings, ...(moved.cancelled ?? [])]) }
  const { happened } = input
  const lastDay = happened.what === "days" ? happened.day : undefined
  const change = { event: before.event, before: start, after, moved: moved.meetings, what: happened.what, lastDay }
  const warnings = [...(read ? await clashesOf(change, read, tx) : []), ...replaced]
  const offers = { by, title: title(), lines: moved.offers ?? [] }
  const own = places.find(({ meetingId }) => meetingId === subject.id)
  const parentId = (id: string): string | null | undefined => plans.find((meeting) => meeting.id === id)?.parentId
  const { length: count } = places.filter(
    ({ meetingId, was }) => was.from === own?.was.from && parentId(meetingId) === parentId(subject.id),
  )
  const name =
    count > 1 ? wordsFor(officeLocale(), "lateChange")("record.parallel", { title: subject.name, count }) : subject.name
  return {
    subject: { ...subject, name },
    places,
    nowhere: moved.nowhere,
    cancelled: (moved.cancelled ?? []).map(touchedOf),
    offers,
    warnings,
  }
}

function subjectOf(happened: WhatHappened, { event, meetings }: Before, rooms: readonly RoomDto[]): Named | null {
  if (happened.what === "days") return { id: event.id, name: event.shortTitle || event.title }
  if (happened.what === "time") {
    const meeting = meetings.find(({ id }) => id === happened.meetingId)
    return meeting ? { id: meeting.id, name: meeting.title } : null
  }
  const room = happened.what === "hall" ? rooms.find(({ id }) => id === happened.roomId) : undefined
  return room ? { id: room.id, name: roomTitle(room) } : null
}

async function movedBy(
  before: Before,
  input: ChangeInput,
  now: Date,
  published: readonly MeetingPlan[] | undefined,
): Promise<Moved | null> {
  const { event, meetings: plans } = before
  const { happened, places, prefer } = input
  if (happened.what === "time") {
    const meeting = plans.find(({ id }) => id === happened.meetingId)
    const start = resolveLocalTime(happened.day, happened.from, event.zone)
    if (!meeting || !start.ok || meeting.from === null || meeting.to === null) return null
    const from = start.value
    const roomId = happened.roomId || meeting.roomId
    const to = from + (happened.minutes ?? meeting.to - meeting.from)
    const move = { meetingId: meeting.id, from, to, roomId, family: !happened.alone }
    const wanted = (id: string): boolean => input.answers[`${FOLLOWERS.noun}:${id}`] !== ""
    const { moved, offered } = withFollowers(before, { ...move, slot: move.family && wanted(WHOLE_SLOT) }, wanted)
    const offers = offered.map(({ id, title }) => ({
      key: id,
      ticked: wanted(id),
      words: say((t) => t("follow.along", { title })),
    }))
    const changesTime = move.from !== meeting.from || move.to !== meeting.to
    const slot = move.family && changesTime ? parallelGroups(plans).get(meeting.id) : undefined
    if (slot) {
      const values = { title: slot.title, count: slot.members.length }
      offers.unshift({
        key: WHOLE_SLOT,
        ticked: wanted(WHOLE_SLOT),
        words: wordsOf("schedule")((t) => t("move.slot", values)),
      })
    }
    return { meetings: moved, why: new Map(), nowhere: [], offers }
  }
  if (happened.what === "days") {
    const supposed = supposeLastDay(before, happened, (id) => input.answers[`${FOLLOWERS.noun}:${id}`], now)
    return supposed && { ...supposed, why: new Map(), nowhere: [] }
  }
  if (happened.what !== "hall") return null
  const lost = lostTime(before, happened, now)
  if (!lost) return null
  const shown = plans.flatMap((meeting) => {
    const place = places[meeting.id]
    return place ? { ...meeting, ...place } : []
  })
  if (shown.length > 0) return { meetings: shown, why: new Map(), nowhere: [] }
  const found = await search(event, { roomId: happened.roomId, title: "", ...lost }, now, prefer, published)
  if (!found.ok) {
    const nowhere = plans.filter(({ id }) => found.meetingIds.includes(id)).map(touchedOf)
    return { meetings: [], why: new Map(), nowhere }
  }
  return {
    meetings: found.moves.flatMap(({ meetingId, to }) => {
      const meeting = plans.find(({ id }) => id === meetingId)
      return meeting ? { ...meeting, from: to.start, to: to.end, roomId: to.roomId } : []
    }),
    why: new Map(found.moves.map(({ meetingId, why }) => [meetingId, why])),
    nowhere: [],
  }
}

/** When a room is lost: a part of the event from now on, or the time of one meeting. Null for a day that does not exist. */
export function lostTime(
  { event, meetings: plans }: Before,
  { scope: part }: Extract<WhatHappened, { what: "hall" }>,
  now: Date,
): Interval | null {
  const scope = scopeOfPart(part, event)
  if (!scope) return null
  if (scope.meetingId !== null) {
    const meeting = plans.find(({ id }) => id === scope.meetingId)
    return meeting && meeting.from !== null && meeting.to !== null ? { from: meeting.from, to: meeting.to } : null
  }
  const first = instantOf(event.startsOn, "00:00", event.zone)
  const last = instantOf(event.endsOn, "24:00", event.zone)
  const from = scope.from ?? first
  const to = scope.to ?? last
  return from && to && to > now ? { from: toMinutes(from > now ? from : now), to: toMinutes(to) } : null
}
