import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import type { Participant } from "@/lib/core/people/schema"
import { atRoundTable } from "@/lib/core/venues/rules/seat-name"
import { pick } from "@/lib/kernel/pick"
import type { SeatHallInput, SeatHold, SeatReserve, SeatTaken } from "../../schema"
import type { ChangeProblem, SeatChange } from "../../schema/change"
import { attendingOf } from "../attending"
import { withClosed } from "../closed-seats"
import { hallIndex } from "../constraints/hall-index"
import { seatsByGivenRank, topTableSeats } from "../top-table"
import { changedRanks } from "./ranks"
import { newStageRows, precedenceOf } from "./stage-rows"

/** A plan before the change. `locked` includes people who follow another plan's hall. */
export type ChangeInput = SeatHallInput & {
  /** Says which of the new chairs of a change is this plan's. */
  meetingId?: string
  /** People know their seats, so the recommended solution moves nobody on the floor. */
  isSettled?: boolean | undefined
  seats: readonly SeatTaken[]
  holds: readonly SeatHold[]
  reserves?: readonly SeatReserve[]
}

/** The plan after absent people have left and substitutes have taken their seats, before anybody else moves. */
export type SortedOut = {
  before: ChangeInput
  /** The engine's input after the change: without absent people, with new ranks, with broken seats out of use. */
  input: ChangeInput
  /** Participation id → seat, before the change. */
  was: ReadonlyMap<string, string>
  /** Participation id → seat. People on a broken seat are still on it. */
  at: Map<string, string>
  /** People who need a seat: newcomers, or because of their rank. In the given order. */
  waiting: string[]
  /** Those of them who go to a row of the stage, with its index. Null: the stage has no room for them. */
  stageRows: ReadonlyMap<string, number | null>
  /** People whose place in the order has changed. */
  reranked: ReadonlySet<string>
  ranks: ReadonlyMap<string, number>
  broken: ReadonlySet<string>
  out: ReadonlySet<string>
  /** Seats for companions that are still needed. */
  holds: SeatHold[]
  reserves: SeatReserve[]
  problems: ChangeProblem[]
}

/** People who do not come any more. */
export const outOf = ({ absent, substitutes }: SeatChange): ReadonlySet<string> =>
  new Set([...absent, ...substitutes.map((substitute) => substitute.out)])

export const regroupedOf = ({ regrouped = [] }: SeatChange): string[] =>
  regrouped.map(({ participationId }) => participationId)

/** Whether somebody's seat is theirs as a member of a delegation: not on the stage, at a table, or for a need of their own. */
function sitsInBlock({ geometry, holds }: ChangeInput, person: Participant | undefined, seatId: string): boolean {
  if (person?.category !== "DEPUTY" || person.wheelchair || person.nearExit || geometry.tables.length > 0) return false
  const isEscorted = holds.some(({ forParticipationId }) => forParticipationId === person.id)
  return !isEscorted && geometry.seats.some(({ id, area }) => id === seatId && area !== "stage")
}

/** A seat at the top table passes only to a substitute who has a rank or leads the session, unless the room is full. */
function inheritsSeat(plan: ChangeInput, absentId: string, substituteId: string, seatId: string): boolean {
  if (!seatsByGivenRank(plan.customs)) return true
  if (sitsByTable(plan) && plan.participants.every(({ rank }) => rank === null)) return true
  const top = topTableSeats(plan.geometry)
  if (!top.has(seatId) || plan.chairIds?.some((id) => id === absentId || id === substituteId)) return true
  if (plan.participants.some(({ id, rank }) => id === substituteId && rank !== null)) return true
  const taken = new Set([...plan.seats, ...plan.holds, ...(plan.reserves ?? [])].map((kept) => kept.seatId))
  return plan.geometry.seats.every(
    ({ id, blocked, accessible }) => blocked || accessible || top.has(id) || taken.has(id),
  )
}

/** Whether guests belong to a numbered table instead of a place in an order, so that nobody moves up. */
export const sitsByTable = ({ customs, geometry }: ChangeInput): boolean =>
  seatsByGivenRank(customs) && geometry.seats.every((seat) => seat.area === "stage" || atRoundTable(seat))

/** The plan as it was. Leave or another delegation may have been entered already, but what they break is the doing of this change. */
function planBefore(plan: ChangeInput, { regrouped = [] }: SeatChange, left: readonly string[]): ChangeInput {
  if (left.length + regrouped.length === 0) return plan
  const formerly = (person: Participant): Participant => {
    const { from } = regrouped.find(({ participationId }) => participationId === person.id) ?? {}
    if (from === undefined) return person
    const fellow = plan.participants.find(({ groupId }) => groupId === from) ?? person
    return { ...person, ...pick(fellow, ["groupName", "groupShortName", "groupPosition"]), groupId: from }
  }
  const participants = regrouped.length === 0 ? plan.participants : plan.participants.map(formerly)
  return { ...plan, participants, attendIds: [...plan.attendIds, ...left] }
}

/**
 * Those on the stage whose place changes without a new rank of their own: a guest whom another's rank takes into or out of the first
 * row, and somebody without a rank whom another delegation puts elsewhere on the list.
 */
function displaced(before: ChangeInput, after: ChangeInput, change: SeatChange): string[] {
  const regrouped = regroupedOf(change)
  if (change.ranks.length + regrouped.length === 0) return []
  const was = precedenceOf(before)
  const is = precedenceOf(after)
  return is.order.filter((id, place) => {
    const old = was.place.get(id) ?? place
    return old < was.inFront !== place < is.inFront || (old !== place && regrouped.includes(id))
  })
}

/** Checks a change. Impossible parts are reported as problems and ignored; the rest is applied. */
export function sortOut(plan: ChangeInput, change: SeatChange): SortedOut {
  const personOf = (id: string): Participant | undefined => listedAs(plan.participants, id)
  const attending = attendingOf(plan.attendIds)
  const was = new Map(plan.seats.map((seat) => [seat.participationId, seat.seatId]))
  const at = new Map(was)
  const problems: ChangeProblem[] = []
  const waiting: string[] = []
  const out = new Set<string>()
  const named = new Set<string>()
  const nameOf = (id: string): string => personOf(id)?.name ?? ""
  const known = (id: string): boolean => {
    if (!personOf(id)) problems.push({ code: "unknown_person", id })
    else if (named.has(id)) problems.push({ code: "named_twice", name: nameOf(id) })
    else {
      named.add(id)
      return true
    }
    return false
  }
  const comes = (id: string): boolean => {
    if (attending.has(id)) return true
    problems.push({ code: "not_at_this_meeting", name: nameOf(id) })
    return false
  }
  const leave = (id: string): void => {
    out.add(id)
    if (!at.delete(id)) problems.push({ code: "without_seat_anyway", name: nameOf(id) })
  }
  for (const id of change.absent) if (known(id)) leave(id)
  for (const { out: goes, in: stands, takes } of change.substitutes) {
    if (!known(goes)) continue
    const seat = at.get(goes)
    leave(goes)
    if (!known(stands) || !comes(stands)) continue
    at.delete(stands)
    if (takes === "seat" && seat !== undefined && inheritsSeat(plan, goes, stands, seat)) at.set(stands, seat)
    else waiting.push(stands)
  }
  for (const id of change.added) {
    if (!known(id) || !comes(id)) continue
    if (at.has(id)) problems.push({ code: "has_a_seat", name: nameOf(id) })
    else waiting.push(id)
  }
  for (const id of regroupedOf(change).filter(known)) {
    const seatId = at.get(id)
    if (!attending.has(id)) leave(id)
    else if (seatId === undefined || sitsInBlock(plan, personOf(id), seatId)) {
      at.delete(id)
      waiting.push(id)
    }
  }
  const seatIds = hallIndex(plan.geometry).at
  for (const id of change.broken) if (!seatIds.has(id)) problems.push({ code: "unknown_seat", id })
  const broken = new Set(change.broken.filter((id) => seatIds.has(id)))
  const asked = change.ranks.filter(({ participationId: id }) => {
    if (!personOf(id)) problems.push({ code: "unknown_person", id })
    return personOf(id) !== undefined
  })
  const ranks = changedRanks(plan.participants, asked)
  const chair = change.chairs?.[plan.meetingId ?? ""]
  const chairs = chair !== undefined && attending.has(chair) ? [chair] : []
  const input = changedInput(
    plan,
    out,
    ranks,
    broken,
    chairs,
    regroupedOf(change).filter((id) => waiting.includes(id)),
  )
  const left = [...out].filter((id) => was.has(id) && !attending.has(id))
  const before = planBefore(plan, change, left)
  const reranked = new Set([
    ...asked.map((request) => request.participationId),
    ...chairs,
    ...displaced(before, input, change),
  ])
  const stageRows = newStageRows(input, at, [...waiting, ...reranked])
  const stage = new Set(plan.geometry.seats.filter(({ area }) => area === "stage").map(({ id }) => id))
  for (const [id, row] of stageRows) {
    // Whoever finds no room on the stage keeps the seat that they have in the hall.
    if (row === null && !stage.has(at.get(id) ?? "")) continue
    at.delete(id)
    if (!waiting.includes(id)) waiting.push(id)
  }
  const holds = plan.holds.filter((hold) => at.has(hold.forParticipationId) && !broken.has(hold.seatId))
  const reserves = (plan.reserves ?? []).filter((kept) => !broken.has(kept.seatId))
  return { before, input, was, at, waiting, stageRows, reranked, ranks, broken, out, holds, reserves, problems }
}

function changedInput(
  plan: ChangeInput,
  out: ReadonlySet<string>,
  ranks: ReadonlyMap<string, number>,
  broken: ReadonlySet<string>,
  chairs: readonly string[],
  regrouped: readonly string[],
): ChangeInput {
  const { geometry, participants } = plan
  return {
    ...plan,
    attendIds: plan.attendIds.filter((id) => !out.has(id)),
    chairIds: [...new Set([...(plan.chairIds ?? []), ...chairs])],
    participants:
      ranks.size === 0
        ? participants
        : participants.map((participant) =>
            ranks.has(participant.id) ? { ...participant, rank: ranks.get(participant.id) ?? null } : participant,
          ),
    geometry: withClosed(geometry, [...broken]),
    locked: plan.locked.filter(
      ({ participationId: id, seatId }) =>
        !out.has(id) && !chairs.includes(id) && !regrouped.includes(id) && !broken.has(seatId),
    ),
  }
}
