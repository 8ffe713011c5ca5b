import { blocksPublishing } from "@/lib/kernel/severity"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { CONFLICT_CHECKS } from "@/lib/schedule/conflicts/rules/severity"
import type { Finding } from "@/lib/schedule/conflicts/schema"
import type { ProposedMove } from "../../schema/wishes"
import { planAfter } from "../from-plan/back"
import { groundOf } from "./context"
import { findFewest } from "./find"
import type { FewestInput } from "./input"
import type { Piece, PlacedPiece } from "./pieces"
import { displacedBy } from "./room-to-move"

const MOST_LOOKS = 2_000_000

/** Whether another place settles it. Approval of a room is asked for again after every move. */
const isSettled = ({ kind }: Finding): boolean =>
  kind !== "room_unconfirmed" && CONFLICT_CHECKS[kind].solvedBy.length > 0

/** `nowhere`: meetings that may not move, or have no other place whoever gives way. */
export type Fewest = { ok: true; moves: ProposedMove[] } | { ok: false; nowhere: string[] }

/** What has to change: pieces that cannot stay, pairs of which one cannot, and meetings that would have to move but may not. */
function toSolve(unwelcome: readonly Finding[], pieces: readonly Piece[], at: ReadonlyMap<string, number>) {
  const must = new Set<number>()
  const pairs: [number, number][] = []
  const fixed = new Set<string>()
  for (const { a, b } of unwelcome) {
    const first = at.get(a) ?? -1
    const other = at.get(b ?? "") ?? -1
    const mayOne = pieces[first]?.free
    const mayOther = pieces[other]?.free
    if (!mayOne && !mayOther) fixed.add(a)
    else if (mayOne && mayOther) pairs.push([first, other])
    else must.add(mayOne ? first : other)
  }
  return { must: [...must], pairs, fixed: [...fixed] }
}

/**
 * Rearranges a plan by moving as few meetings as possible, so that only `allowed` findings of the conflict engine remain (ids,
 * each for one pair of meetings). Meetings stay on their day if there is any such plan, and in their room unless more of them
 * would have to move. First nothing may get worse at all; if there is no such plan, nothing that blocks publishing.
 */
export function rearrange(input: FewestInput & { allowed: ReadonlySet<string>; prefer?: "room" | "time" }): Fewest {
  const { plan, allowed, prefer = "room" } = input
  const found = findConflicts(plan, undefined, false).filter(isSettled)
  const unwelcome = found.filter((finding) => !allowed.has(finding.id) && blocksPublishing(finding))
  const unfit = unwelcome
    .filter((finding) => !CONFLICT_CHECKS[finding.kind].solvedBy.includes("time"))
    .map((finding) => finding.a)
  const tolerated = found.filter((finding) => allowed.has(finding.id)).map(({ a, b }) => `${a} ${b}`)
  const { ground, places, preferred } = groundOf({ ...input, unfit: new Set(unfit), tolerated: new Set(tolerated) })
  const { pieces } = ground
  const at = new Map(pieces.map((piece, index) => [piece.id, index]))
  const { fixed, ...tasks } = toSolve(unwelcome, pieces, at)
  if (fixed.length > 0) return { ok: false, nowhere: fixed }
  const movesOf = (placed: readonly PlacedPiece[]): ProposedMove[] =>
    [...placed]
      .sort((x, y) => x.piece - y.piece)
      .map(({ piece, spot }) => {
        const { id, length, slot } = pieces[piece] as Piece
        const roomId = plan.rooms[spot.room]?.id ?? null
        return { meetingId: id, revision: slot.meeting?.revision ?? 0, roomId, from: spot.from, to: spot.from + length }
      })
  const attempts = [true, false].flatMap((sameDay) => preferred.map((some) => ({ sameDay, places: some })))
  for (const strict of [true, false]) {
    const troubleIn = (placed: readonly PlacedPiece[]): number[] | null => {
      const left = findConflicts(planAfter(plan, movesOf(placed)), undefined, false)
      const worse = left.find(
        (finding) => !allowed.has(finding.id) && isSettled(finding) && (strict || blocksPublishing(finding)),
      )
      return worse ? [at.get(worse.a) ?? -1, at.get(worse.b ?? "") ?? -1] : null
    }
    for (const attempt of attempts) {
      const about = { ground: { ...ground, strict }, ...attempt, ...tasks, keeps: prefer, troubleIn }
      const placed = findFewest({ ...about, nearest: false, most: MOST_LOOKS })
      if (!placed) continue
      const nearer = findFewest({ ...about, nearest: true, most: MOST_LOOKS })
      return { ok: true, moves: movesOf(nearer ?? placed) }
    }
  }
  const displaced = displacedBy({ ...ground, strict: false })
  const lost = tasks.must.filter((piece) => places.of(piece).every((spot) => displaced(piece, spot) === null))
  return { ok: false, nowhere: lost.map((piece) => (pieces[piece] as Piece).id) }
}
