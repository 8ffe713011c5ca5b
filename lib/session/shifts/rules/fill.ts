import { fingerprint } from "@/lib/kernel/fingerprint"
import type { Engagement, RotaFacts } from "../schema"
import { openPlaces } from "./conflicts"
import type { Board } from "./fill-board"
import { busySweep, setUpBoard } from "./fill-board"
import { evenOut } from "./fill-evenly"
import { dealOpenPlaces, fillMorePlaces, staffEmptyShifts } from "./fill-most"

export type FillProposal = {
  readonly added: readonly { shiftId: string; participationId: string }[]
  /**
   * The places that stay open. `why.helpers`: how many of the chosen helpers are not on that shift after the proposal. Each of
   * them counts under one cause.
   */
  readonly open: readonly {
    shiftId: string
    places: number
    why: Record<Engagement["kind"], number> & { helpers: number }
  }[]
  /** A fingerprint of the people proposed, and of the hours for which they are. */
  readonly seen: string
}

/** Of several causes the first counts: the one that the organiser can change least. */
const CAUSES = ["away", "speaking", "duty"] as const

function explainOpenPlaces(facts: RotaFacts, { gaps, keepers }: Board): FillProposal["open"] {
  const sweeps = keepers.map(({ id }) => {
    const engagements = facts.engagements.get(id) ?? []
    return CAUSES.map((cause) => ({ cause, isBusy: busySweep(engagements.filter(({ kind }) => kind === cause)) }))
  })
  const open: FillProposal["open"][number][] = []
  for (const { shift, turns } of gaps) {
    const added = turns.map(({ keeper }) => keeper).filter((keeper) => keeper !== undefined)
    const places = openPlaces(shift) - added.length
    if (places === 0) continue
    const onShift = new Set([...shift.holders, ...added].map(({ id }) => id))
    const why = { away: 0, speaking: 0, shift: 0, duty: 0, helpers: 0 }
    for (const { id, index } of keepers) {
      if (onShift.has(id)) continue
      why.helpers++
      why[sweeps[index]?.find(({ isBusy }) => isBusy(shift))?.cause ?? "shift"]++
    }
    open.push({ shiftId: shift.id, places, why })
  }
  return open
}

/**
 * Proposes helpers for the open places of live shifts. Every holder stays, and no conflict arises. It fills as many places as it
 * can, if possible leaving no shift empty, then evens out the minutes worked, and last spares people long stretches and hurried changes of place. The work is bounded
 * by a count of tries, so the same facts give the same proposal on every machine. Both lists are in the order of the shifts.
 */
export function proposeFill(facts: RotaFacts, now: number): FillProposal {
  const board = setUpBoard(facts, now)
  dealOpenPlaces(board)
  fillMorePlaces(board)
  staffEmptyShifts(board)
  evenOut(board)
  // No place may stay open while somebody is free for it, even if the search ran out of tries.
  dealOpenPlaces(board)

  const order = new Map(facts.shifts.map(({ id }, at) => [id, at]))
  const inOrder = <T extends { shiftId: string }>(rows: readonly T[]): T[] =>
    [...rows].sort((a, b) => (order.get(a.shiftId) as number) - (order.get(b.shiftId) as number))
  const filled = board.gaps
    .map(({ shift: { id, from, to }, turns }) => ({
      shiftId: id,
      from,
      to,
      ids: turns.map(({ keeper }) => keeper?.id).filter((keeperId) => keeperId !== undefined),
    }))
    .filter(({ ids }) => ids.length > 0)
  return {
    added: inOrder(filled).flatMap(({ shiftId, ids }) => ids.map((participationId) => ({ shiftId, participationId }))),
    open: inOrder(explainOpenPlaces(facts, board)),
    seen: fingerprint(JSON.stringify(filled)),
  }
}
