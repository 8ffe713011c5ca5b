import { createHash } from "node:crypto"
import type { AnswerLine, Change, EventState, Named } from "@/lib/core/contracts/change"
import type { EventHead } from "@/lib/core/events/schema"
import type { Finding } from "@/lib/core/findings/schema"
import { type KnownPlan, readPlan } from "@/lib/core/meetings/queries/known-plan"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { listingMoment } from "@/lib/core/people/queries/listing"
import { groupsOf } from "@/lib/core/people/queries/participants"
import { readRequestedPlaces } from "@/lib/core/people/queries/placeholders"
import { barsIn } from "@/lib/core/presence/queries/bars"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { withoutBars } from "@/lib/core/presence/rules/bars"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { scopeOfPart } from "@/lib/core/presence/rules/scope"
import { db, type Tx } from "@/lib/platform/db"
import type { SolvedPlan } from "@/lib/seating/rules/change/propose"
import type { SeatChange } from "@/lib/seating/schema/change"
import { PROBLEMS } from "../rules/problems"
import { type Before, NO_SEATS, suppose, type ToPerson } from "../rules/suppose"
import { absenceOf, cardsToMove, meetingsOf, newChairs, stillToCome, touchedOf, withMeetings } from "../rules/touched"
import type { ChangeInput, WhatHappened } from "../schema"
import type { AnswerPart, ChangeLines, PlacesLines } from "../schema/lines"
import type { ChangeRecord } from "../schema/record"
import { askNouns, type GivenAnswer } from "./answers"
import { brokenSeat } from "./broken-seat"
import { LAST_DAY } from "./last-day"
import { FOLLOWERS, lostTime, newPlaces } from "./places"
import { problemsOf } from "./problems"
import { type LeaveRequest, type NamedSubstitute, waitingRequest } from "./requests"
import { reprintLines, seatsLines } from "./seats-lines"
import { standingLeave } from "./standing-leave"

export type WorkedOut = {
  readonly lines: ChangeLines
  /** Whom or what it is about; `group` tells people of one name apart. */
  readonly subject: Named & { readonly group: string }
  /** Identifies all lines; the same plan and the same ask give the same. */
  readonly shown: string
  /** The change as the seating plans see it; a newcomer is NEWCOMER. */
  readonly change: SeatChange
  /** How the seats change, by the id of the plan. */
  readonly solved?: ReadonlyMap<string, SolvedPlan>
  /** The answers of the nouns, in the order in which they are applied. */
  readonly beforeSeats: readonly GivenAnswer[]
  readonly afterSeats: readonly GivenAnswer[]
  readonly recastIds: string[]
  readonly days?: ChangeRecord["days"]
  /** Approved leave, or an approved substitute, that covers the absence already, so that none is entered. */
  readonly standingLeaveId: string | null
  /** The waiting request that the change approves. */
  readonly request: LeaveRequest | null
  /** The substitute whom a request has named. */
  readonly substitute: NamedSubstitute | null
  readonly absence: Change["absence"]
  /** The findings of the seats that the change waives. */
  readonly excused: readonly Finding[]
  readonly read: KnownPlan
  readonly before: EventState
  readonly after: EventState
}

/** What has happened, before any noun has answered. `seats` null: no card is moved within a plan. */
type Happening = Pick<Change, "meetings"> &
  Partial<Pick<Change, "after" | "moved" | "absence" | "renaming" | "lostRoom" | "lastDay">> & {
    readonly days?: ChangeRecord["days"]
    readonly subject: WorkedOut["subject"]
    readonly seats: SeatChange | null
    readonly request?: LeaveRequest | null
    readonly approvedId?: string | null
    readonly substitute?: NamedSubstitute | null
    readonly places?: PlacesLines
    readonly offers?: AnswerPart
    readonly undrawn?: readonly AnswerLine[]
  }

const UNSOLVED = { solved: undefined, problems: { worse: [], excused: [] } }

/** The people and meetings of an event as they are stored. `known`: the plan, if it has been read already. */
export async function stateOf(
  event: EventHead,
  tx: Tx,
  known?: KnownPlan,
): Promise<{ read: KnownPlan; state: EventState }> {
  const read = known ?? (await readPlan(event, tx))
  const { participants } = await read.roster()
  return { read, state: { participants, meetings: read.meetings, presence: await presenceOf(event.id, tx) } }
}

/**
 * What a change touches, worked out as if it had happened: first who chairs and speaks, then the seats, then all that the other
 * nouns answer. Writes nothing. Null when there is no such person, seat, meeting, room or day. `compared`: the meeting for which
 * all solutions are compared. `known`: the plan, if it has been read already. Callers check permissions.
 */
export async function workOut(
  event: EventHead,
  input: ChangeInput,
  now: Date,
  compared: string | null = null,
  tx: Tx = db(),
  known?: KnownPlan,
): Promise<WorkedOut | null> {
  const { read, state } = await stateOf(event, tx, known)
  const leaving = input.happened.what === "leave" ? [input.happened.who] : []
  const before = { ...state, presence: withoutBars(state.presence, leaving) }
  const found = await happeningOf({ ...before, event }, input, now, tx)
  if (!found) return null
  const {
    seats: seatChange,
    places,
    offers,
    days,
    undrawn = [],
    request = null,
    approvedId,
    substitute = null,
    ...happening
  } = found
  const { what } = input.happened
  const usual = { after: before, moved: [], absence: null, renaming: null, lostRoom: null, cards: [] }
  const asked = { what, event, now, before, ...usual, ...happening }
  const beforeSeats = await askNouns(asked, { beforeSeats: true, chosen: input.answers }, tx)
  const recast = beforeSeats.flatMap((answer) => answer.recast ?? [])
  const after = { ...asked.after, meetings: withMeetings(asked.after.meetings, recast) }
  const touched = new Set([...found.meetings, ...recast].map(({ id }) => id))
  const context = { ...after, meetings: after.meetings.filter(({ id }) => touched.has(id)) }
  const change = { ...(seatChange ?? NO_SEATS), chairs: newChairs(recast, before) }
  const { seats, solved, problems } = seatChange
    ? await seatsLines(event, context, change, { chosen: input.seats, compared }, tx)
    : { seats: what === "details" ? await reprintLines(event, context, found.subject.id, tx) : [], ...UNSOLVED }
  const seated = { ...asked, after, meetings: context.meetings, cards: cardsToMove(seats) }
  const afterSeats = await askNouns(seated, { beforeSeats: false, chosen: input.answers }, tx)
  const { part, excused } = await problemsOf(seated, { read, seats: problems, first: undrawn }, tx)
  const own = [...(part.lines.length > 0 ? [part] : []), ...(offers ? [offers] : [])]
  const lines: ChangeLines = {
    ...(places ?? { places: [], halls: [], nowhere: [] }),
    meetings: context.meetings.map(touchedOf),
    seats,
    answers: [...own, ...beforeSeats, ...afterSeats].map(({ by, title, lines }) => ({
      by,
      title,
      lines,
    })),
  }
  // A newcomer only attends, so the draft's chair and agenda are not published with them.
  const recastIds = what === "joins" ? [] : recast.map(({ id }) => id)
  const standingLeaveId = approvedId ?? (await standingLeave(asked, tx))
  return {
    lines,
    standingLeaveId,
    request,
    substitute,
    absence: asked.absence,
    subject: found.subject,
    shown: digest(lines, [standingLeaveId, asked.absence?.bar, days]),
    change,
    solved,
    beforeSeats,
    afterSeats,
    recastIds,
    days,
    excused,
    read,
    before,
    after,
  }
}

function happeningOf(before: Before, input: ChangeInput, now: Date, tx: Tx): Promise<Happening | null> {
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

/** Leaves out all words: names and reasons are typed after the change has been worked out. */
function digest({ seats, answers, meetings, places }: ChangeLines, ground: readonly unknown[]): string {
  const cards = seats.map(({ meetingId, method, cards }) => [
    meetingId,
    method,
    cards.map(({ participationId, from, to }) => [participationId, from?.seatId, to?.seatId]),
  ])
  const choices = answers.flatMap(({ by, lines }) =>
    lines
      .filter(({ choice, ticked }) => by === PROBLEMS || choice || ticked !== undefined)
      .map(({ key, choice, ticked }) => [by, key, choice?.value, ticked]),
  )
  const moves = places.map(({ meetingId, revision, is: { from, to, roomId } }) => [
    meetingId,
    revision,
    from,
    to,
    roomId,
  ])
  const parts = [cards, choices, meetings.map(({ meetingId }) => meetingId), moves, ground]
  return createHash("sha256").update(JSON.stringify(parts)).digest("hex")
}
