import { createHash } from "node:crypto"
import type { Change, EventState, Named, Writing } from "@/lib/core/contracts/change"
import type { EventHead } from "@/lib/core/events/schema"
import type { Finding } from "@/lib/core/findings/schema"
import { type KnownPlan, readPlan } from "@/lib/core/meetings/queries/known-plan"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { withoutBars } from "@/lib/core/presence/rules/bars"
import { db, type Tx } from "@/lib/platform/db"
import type { SolvedPlan } from "@/lib/seating/rules/change/propose"
import type { SeatChange } from "@/lib/seating/schema/change"
import { PROBLEMS } from "../rules/problems"
import { NO_SEATS } from "../rules/suppose"
import { cardsToMove, newChairs, touchedOf, withMeetings } from "../rules/touched"
import type { ChangeInput } from "../schema"
import type { ChangeLines } from "../schema/lines"
import type { ChangeRecord } from "../schema/record"
import { askNouns, type GivenAnswer } from "./answers"
import { type Happening, happeningOf } from "./happening"
import { problemsOf } from "./problems"
import type { LeaveRequest, NamedSubstitute } from "./requests"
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
  const asking = { what: input.happened.what, seats: input.seats, answers: input.answers, compared }
  return found && findConsequences({ tx, event, now, read, before }, found, asking)
}

type Ground = Omit<Writing, "actor"> & { readonly read: KnownPlan; readonly before: EventState }
type Asking = Pick<ChangeInput, "seats" | "answers"> & {
  readonly what: Change["what"]
  readonly compared: string | null
}

/** What follows from something that has happened, or is about to. Writes nothing. Callers check permissions. */
export async function findConsequences(
  { tx, event, now, read, before }: Ground,
  found: Happening,
  { what, compared, ...input }: Asking,
): Promise<WorkedOut> {
  const {
    unasked,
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
  const usual = { after: before, moved: [], absence: null, renaming: null, lostRoom: null, cards: [] }
  const asked = { what, event, now, before, ...usual, ...happening }
  const beforeSeats = await askNouns(asked, { beforeSeats: true, chosen: input.answers, unasked }, tx)
  const recast = beforeSeats.flatMap((answer) => answer.recast ?? [])
  const after = { ...asked.after, meetings: withMeetings(asked.after.meetings, recast) }
  const touched = new Set([...found.meetings, ...recast].map(({ id }) => id))
  const context = { ...after, meetings: after.meetings.filter(({ id }) => touched.has(id)) }
  const change = { ...(seatChange ?? NO_SEATS), chairs: newChairs(recast, before) }
  const { seats, solved, problems } = seatChange
    ? await seatsLines(event, context, change, { chosen: input.seats, compared }, tx)
    : { seats: what === "details" ? await reprintLines(event, context, found.subject.id, tx) : [], ...UNSOLVED }
  const seated = { ...asked, after, meetings: context.meetings, cards: cardsToMove(seats) }
  const afterSeats = await askNouns(seated, { beforeSeats: false, chosen: input.answers, unasked }, tx)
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
