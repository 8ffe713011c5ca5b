import type { AnswerLine, Change, Named } from "@/lib/core/contracts/change"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { listingMoment } from "@/lib/core/people/queries/listing"
import { groupsOf } from "@/lib/core/people/queries/participants"
import { readRequestedPlaces } from "@/lib/core/people/queries/placeholders"
import { barsIn } from "@/lib/core/presence/queries/bars"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { scopeOfPart } from "@/lib/core/presence/rules/scope"
import type { Tx } from "@/lib/platform/db"
import type { SeatChange } from "@/lib/seating/schema/change"
import { type Before, NO_SEATS, suppose, type ToPerson } from "../rules/suppose"
import { absenceOf, meetingsOf, stillToCome, withMeetings } from "../rules/touched"
import type { ChangeInput, WhatHappened } from "../schema"
import type { AnswerPart, PlacesLines } from "../schema/lines"
import type { ChangeRecord } from "../schema/record"
import { brokenSeat } from "./broken-seat"
import { LAST_DAY } from "./last-day"
import { FOLLOWERS, lostTime, newPlaces } from "./places"
import { type LeaveRequest, type NamedSubstitute, waitingRequest } from "./requests"

/** What has happened, before any noun has answered. `seats` null: no card is moved within a plan. */
export type Happening = Pick<Change, "meetings"> &
  Partial<Pick<Change, "after" | "moved" | "absence" | "renaming" | "lostRoom" | "lastDay">> & {
    readonly days?: ChangeRecord["days"]
    readonly subject: Named & { readonly group: string }
    readonly seats: SeatChange | null
    readonly request?: LeaveRequest | null
    readonly approvedId?: string | null
    readonly substitute?: NamedSubstitute | null
    readonly places?: PlacesLines
    readonly offers?: AnswerPart
    readonly undrawn?: readonly AnswerLine[]
    /** The responders that are not asked, as "<noun>.<responder>". */
    readonly unasked?: readonly string[]
  }

/** What the office has entered, as it would be. Null when there is no such person, seat, meeting, room or day. */
export function happeningOf(before: Before, input: ChangeInput, now: Date, tx: Tx): Promise<Happening | null> {
  const { happened } = input
  if (happened.what === "time" || happened.what === "hall" || happened.what === "days")
    return ofPlaces(before, input, now, tx)
  return happened.what === "seat" ? ofSeat(before, happened, now, tx) : ofPerson(before, happened, now, tx)
}

async function ofPerson(before: Before, happened: ToPerson, now: Date, tx: Tx): Promise<Happening | null> {
  const regroups = happened.what === "delegation"
  const requestId = "requestId" in happened ? happened.requestId : undefined
  const request = requestId && "reason" in happened ? await waitingRequest(requestId, happened, tx) : null
  const approvedId = request?.substitute?.id ? request.id : null
  if (requestId && !request) return null
  const places =
    happened.what === "joins"
      ? readRequestedPlaces(before.event, { ...happened, unit: happened.details?.unit ?? "" })
      : null
  const listedFrom = happened.what === "joins" ? await listingMoment(tx, before.event.id, now) : null
  const supposed = suppose(
    happened,
    { ...before, listedFrom },
    regroups ? await groupsOf(before.event.id, tx) : [],
    now,
    request,
    places,
  )
  if (!supposed) return null
  const { subject, seats, participants, presence } = supposed
  const { id, name } = subject
  const after = { participants, presence, meetings: before.meetings }
  const scope = request?.scope ?? ("scope" in happened ? scopeOfPart(happened.scope, before.event) : null)
  const bar = scope && happened.what === "leave" ? (await barsIn(before.event.id, [id], tx))(id, scope, now) : null
  // Since asking, they may have said that they come to one of its meetings.
  const isMissed = (meeting: MeetingPlan): boolean => !request || absentOf([id], presence, heldOf(meeting)).length > 0
  const oldName = before.participants.find((person) => person.id === id)?.name ?? name
  const rosters = regroups ? (seats.regrouped ? [before.participants, participants] : []) : [participants]
  const own = new Set(rosters.flatMap((people) => meetingsOf(id, before.meetings, indexRoster(people), scope, now)))
  return {
    subject: {
      id,
      name,
      group: before.participants.find((person) => person.id === id)?.groupName ?? subject.groupName,
    },
    after,
    meetings: before.meetings.filter((meeting) => own.has(meeting) && isMissed(meeting)),
    request: bar || approvedId ? null : request,
    approvedId,
    substitute: request?.substitute,
    absence: scope && {
      ...absenceOf(subject, scope, seats.substitutes[0]?.in ?? null, after),
      ...(bar && { bar }),
      ...(request && !approvedId && { isRequested: true }),
    },
    renaming: oldName === name ? null : { from: { id, name: oldName }, to: { id, name } },
    seats: happened.what === "details" ? null : seats,
  }
}

async function ofSeat(
  before: Before,
  happened: Extract<WhatHappened, { what: "seat" }>,
  now: Date,
  tx: Tx,
): Promise<Happening | null> {
  const seat = await brokenSeat(before.event, happened, tx)
  if (!seat) return null
  return {
    subject: { id: seat.id, name: seat.name, group: "" },
    meetings: before.meetings.filter((meeting) => seat.meetingIds.has(meeting.id) && stillToCome(meeting, now)),
    seats: { ...NO_SEATS, broken: [seat.id] },
  }
}

async function ofPlaces(before: Before, input: ChangeInput, now: Date, tx: Tx): Promise<Happening | null> {
  const found = await newPlaces(before, input, now, tx)
  if (!found) return null
  const { subject, cancelled, lines, offers, undrawn } = found
  const meetings = [...found.meetings, ...cancelled]
  const lastDay = input.happened.what === "days" ? input.happened.day : undefined
  const { by, title } = lastDay ? LAST_DAY : { by: `${FOLLOWERS.noun}.followers`, title: FOLLOWERS.title }
  const slot = input.happened.what === "hall" ? lostTime(before, input.happened, now) : null
  return {
    subject: { ...subject, group: "" },
    after: { ...before, meetings: withMeetings(before.meetings, meetings) },
    meetings,
    moved: meetings,
    lostRoom: slot && { roomId: subject.id, slot },
    seats: null,
    places: lines,
    undrawn,
    offers: { by, title: title(), lines: offers },
    lastDay,
    days: lastDay ? { was: before.event.endsOn, is: lastDay, cancelledIds: cancelled.map(({ id }) => id) } : undefined,
  }
}
