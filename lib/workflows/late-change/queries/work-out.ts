import { createHash } from "node:crypto"
import type { Change, EventState } from "@/lib/core/contracts/change"
import type { EventHead } from "@/lib/core/events/schema"
import type { Finding } from "@/lib/core/findings/schema"
import { type KnownPlan, readPlan } from "@/lib/core/meetings/queries/known-plan"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import type { Tx } from "@/lib/platform/db"
import type { SolvedPlan } from "@/lib/seating/rules/change/propose"
import { PROBLEMS } from "../rules/problems"
import type { LateSeatChange } from "../rules/touched"
import { cardsToMove, NO_SEATS, newChairs, touchedOf, withMeetings } from "../rules/touched"
import type { Decisions } from "../schema"
import type { ChangeLines } from "../schema/lines"
import type { ChangeRecord } from "../schema/record"
import { askNouns, type GivenAnswer } from "./answers"
import { happeningOf, type Reading } from "./happening"
import { problemsOf } from "./problems"
import { reprintLines, seatsLines } from "./seats-lines"
import { STAND_IN, standInParts } from "./stand-in"

export type WorkedOut = {
  readonly lines: ChangeLines
  /** Identifies all lines; the same plan and the same decisions give the same. */
  readonly shown: string
  /** The change as the seating plans see it. */
  readonly change: LateSeatChange
  /** How the seats change, by the id of the plan. */
  readonly solved?: ReadonlyMap<string, SolvedPlan>
  /** The answers of the nouns, in the order in which they are applied. */
  readonly beforeSeats: readonly GivenAnswer[]
  readonly afterSeats: readonly GivenAnswer[]
  readonly recastIds: string[]
  readonly absence: Change["absence"]
  /** The findings of the seats that the change waives. */
  readonly excused: readonly Finding[]
  readonly read: KnownPlan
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

/** `compared`: the meeting for which all ways to reseat people are worked out. `unasked`: responders, as "<noun>.<responder>". */
export type Asking = Decisions & { readonly compared: string | null; readonly unasked: readonly string[] }

/**
 * What follows from a change whose own rows are written: first who chairs and speaks, then the seats, then all that the other nouns
 * answer. Writes nothing. Null when its person or leave is gone. Callers check permissions.
 */
export async function findConsequences(
  reading: Reading & { readonly read: KnownPlan },
  record: ChangeRecord,
  { compared, ...asking }: Asking,
): Promise<WorkedOut | null> {
  const { tx, now, read, state } = reading
  const { what, subject } = record
  if (what === "return") return null
  const found = await happeningOf(reading, record, asking)
  if (!found) return null
  const { unasked = [], seats: seatChange, places, undrawn = [], ...happening } = found
  const usual = {
    event: reading.event,
    after: state,
    moved: [],
    absence: null,
    renaming: null,
    lostRoom: null,
    cards: [],
  }
  const choices = {
    chosen: { ...record.toArrange?.answers, ...asking.answers },
    unasked: [...unasked, ...asking.unasked],
  }
  const asked = { what, subject, now, standInId: choices.chosen[STAND_IN], ...usual, ...happening }
  const { event, absence } = asked
  const beforeSeats = await askNouns(asked, { ...choices, beforeSeats: true }, tx)
  const recast = beforeSeats.flatMap((answer) => answer.recast ?? [])
  const after = { ...asked.after, meetings: withMeetings(asked.after.meetings, recast) }
  const touched = new Set([...found.meetings, ...recast].map(({ id }) => id))
  const context = { ...after, meetings: after.meetings.filter(({ id }) => touched.has(id)) }
  const change = { ...(seatChange ?? NO_SEATS), chairs: newChairs(recast, asked.before, absence?.substitute?.id) }
  const { seats, solved, problems } = seatChange
    ? await seatsLines(event, context, change, { chosen: asking.seats, compared }, tx)
    : { seats: what === "details" ? await reprintLines(event, context, subject.id, tx) : [], ...UNSOLVED }
  const seated = { ...asked, after, meetings: context.meetings, cards: cardsToMove(seats) }
  const afterSeats = await askNouns(seated, { ...choices, beforeSeats: false }, tx)
  const { part, excused } = await problemsOf(seated, { read, seats: problems, first: undrawn }, tx)
  const given = [...beforeSeats, ...afterSeats]
  const lines: ChangeLines = {
    ...(places ?? { places: [], halls: [] }),
    meetings: context.meetings.map(touchedOf),
    seats,
    answers: [...(part.lines.length > 0 ? [part] : []), ...standInParts(asked, given), ...given].map(
      ({ by, title, lines }) => ({
        by,
        title,
        lines,
      }),
    ),
  }
  // A newcomer only attends, so the draft's chair and agenda are not published with them.
  const recastIds = what === "joins" ? [] : recast.map(({ id }) => id)
  return { lines, absence, shown: digest(lines), change, solved, beforeSeats, afterSeats, recastIds, excused, read }
}

function digest({ seats, answers, meetings, places }: ChangeLines): string {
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
  const parts = [cards, choices, meetings.map(({ meetingId }) => meetingId), moves]
  return createHash("sha256").update(JSON.stringify(parts)).digest("hex")
}
