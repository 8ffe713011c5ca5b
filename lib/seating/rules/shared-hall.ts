import type { HallGeometry } from "@/lib/core/venues/schema"
import type { SeatHallInput, SeatHallResult, SeatingSeat, SeatMove } from "../schema"
import type { MoveRefusal } from "../schema/refusals"
import { attendingOf } from "./attending"
import { stagePeople } from "./stage-people"

/** 台下共用: the plan whose hall seats another one follows, with the people in its hall (not on its stage). */
export type HallFrom = { planId: string; title: string; seats: readonly SeatingSeat[] }

type Follower = {
  seats: readonly SeatingSeat[]
  attendIds: readonly string[]
  geometry: HallGeometry
  /** People who leave their seat empty at this meeting. */
  away?: readonly string[]
}
type Moves = readonly Pick<SeatMove, "participationId" | "from" | "to">[]

/**
 * The seats of a plan that shares another plan's hall. The stage is separate. In the hall, people who take part in both
 * have the same seat, unless they are on this stage (their hall seat then stays empty). People who are not in the other
 * plan's hall keep their seat here unless somebody of the other plan has it. Seats that are out of use here, and those
 * of people who are `away`, are not followed.
 */
export function sharedSeats(
  from: HallFrom,
  { seats, attendIds, geometry, away: stayAway = [] }: Follower,
): SeatingSeat[] {
  const seatOf = new Map(geometry.seats.map((seat) => [seat.id, seat]))
  const onStage = seats.filter((seat) => seatOf.get(seat.seatId)?.area === "stage")
  const away = new Set([...onStage.map((seat) => seat.participationId), ...stayAway])
  const attending = attendingOf(attendIds)
  const ownSeats = new Map(seats.map((seat) => [seat.participationId, seat]))
  const followed = from.seats.flatMap((seat): SeatingSeat[] => {
    if (!attending.has(seat.participationId) || away.has(seat.participationId)) return []
    if (seatOf.get(seat.seatId)?.blocked !== false) return []
    const known = ownSeats.get(seat.participationId)
    return [known?.seatId === seat.seatId ? known : { ...seat, locked: false }]
  })
  const theirs = new Set(from.seats.map((seat) => seat.participationId))
  const taken = new Set(followed.map((seat) => seat.seatId))
  const own = seats.filter((seat) => !(theirs.has(seat.participationId) || away.has(seat.participationId)))
  return [...onStage, ...followed, ...own.filter((seat) => !taken.has(seat.seatId))]
}

/**
 * Checks moves in a plan that shares its hall. On the stage everybody can move. In the hall only people who are not in
 * the other plan's hall can, and only to seats it does not use. Somebody who leaves the stage returns to their own hall
 * seat. People may leave their shared seat empty here and return to it (awayAfter).
 */
export function sharedMoves(
  plan: { hallFrom: HallFrom | null; away: readonly string[] },
  geometry: HallGeometry,
  moves: Moves,
): MoveRefusal | null {
  const { hallFrom } = plan
  if (!hallFrom) return null
  const hall = new Set(geometry.seats.filter((seat) => seat.area !== "stage").map((seat) => seat.id))
  const seatThere = new Map(hallFrom.seats.map((seat) => [seat.participationId, seat.seatId]))
  const away = new Set(awayAfter(plan, geometry, moves))
  const taken = new Set([...seatThere].flatMap(([id, seatId]) => (away.has(id) ? [] : [seatId])))
  const refused = moves.some(({ participationId, to }) => {
    if (to === null || !hall.has(to)) return false
    const own = seatThere.get(participationId)
    return own === undefined ? taken.has(to) : to !== own
  })
  return refused ? { code: "hall_shared", title: hallFrom.title } : null
}

/**
 * Checks a late change in a plan that shares its hall, like sharedMoves. People of the shared hall may lose their seat
 * here only if they do not come (`out`); otherwise they must be moved at the other meeting.
 */
export function sharedChange(
  plan: { hallFrom: HallFrom | null; away: readonly string[] },
  geometry: HallGeometry,
  cards: Moves,
  out: ReadonlySet<string>,
): MoveRefusal | null {
  const { hallFrom } = plan
  if (!hallFrom) return null
  const known = new Set(plan.away)
  const loses = awayAfter(plan, geometry, cards).some((id) => !(known.has(id) || out.has(id)))
  return loses ? { code: "hall_shared", title: hallFrom.title } : sharedMoves(plan, geometry, cards)
}

/**
 * The people who are away after these moves: those who gave up their shared seat here, until they get a seat again.
 * Somebody who leaves the stage returns to their shared seat and is not away.
 */
export function awayAfter(
  { hallFrom, away }: { hallFrom: HallFrom | null; away: readonly string[] },
  geometry: HallGeometry,
  moves: Moves,
): string[] {
  if (!hallFrom) return []
  const stage = new Set(geometry.seats.filter((seat) => seat.area === "stage").map((seat) => seat.id))
  const there = new Set(hallFrom.seats.map((seat) => seat.participationId))
  const after = new Set(away)
  for (const { participationId, from, to } of moves) {
    if (to !== null) after.delete(participationId)
    else if (from !== null && !stage.has(from) && there.has(participationId)) after.add(participationId)
  }
  return [...after]
}

/** Of the people marked as away, those who have a seat in the other hall and none here. */
export function awayNow(awayIds: readonly string[], from: HallFrom | null, seats: readonly SeatingSeat[]): string[] {
  if (awayIds.length === 0) return []
  const there = new Set(from?.seats.map((seat) => seat.participationId))
  const seated = new Set(seats.map((seat) => seat.participationId))
  return awayIds.filter((id) => there.has(id) && !seated.has(id))
}

/**
 * People the engine does not move: locked ones, and in a shared hall those seated by the other plan who do not belong
 * on this stage. Where diets are not known, those at a table for a diet stay too.
 */
export function keptSeats(
  plan: { seats: readonly SeatingSeat[]; hallFrom: HallFrom | null; away: readonly string[] } | null,
  input: Omit<SeatHallInput, "locked">,
): SeatingSeat[] {
  const dietTables = input.diets ? [] : (input.tables?.diets ?? [])
  const isAtDietTable = (seatId: string): boolean => dietTables.some(({ tableId }) => seatId.startsWith(`${tableId}/`))
  const locked = plan?.seats.filter((seat) => seat.locked || isAtDietTable(seat.seatId)) ?? []
  if (!plan?.hallFrom) return locked
  const { front, behind } = stagePeople(input, new Map())
  const ofStage = new Set([...front, ...behind].map(({ person }) => person.id))
  const seats = plan.hallFrom.seats.filter((seat) => !ofStage.has(seat.participationId))
  const { attendIds, geometry } = input
  const { away } = plan
  const followed = sharedSeats({ ...plan.hallFrom, seats }, { seats: locked, attendIds, geometry, away })
  return [...new Map([...followed, ...locked].map((seat) => [seat.participationId, seat])).values()]
}

/** The whole plan after the engine has run: the kept seats that are still valid, and the new assignments. */
export function arrangedSeats(
  plan: Parameters<typeof keptSeats>[0],
  input: SeatHallInput,
  result: SeatHallResult,
): Record<"kept" | "placed" | "all", SeatingSeat[]> {
  const gone = new Set(result.voidLocks)
  const kept = keptSeats(plan, input).filter((seat) => !gone.has(seat.participationId))
  const placed = result.assignments.map((assignment) => ({ ...assignment, locked: false }))
  return { kept, placed, all: [...kept, ...placed] }
}
