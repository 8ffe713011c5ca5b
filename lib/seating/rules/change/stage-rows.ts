import type { Seat } from "@/lib/core/venues/schema"
import type { SeatHallInput } from "../../schema"
import { strokeRanks } from "../name-order"
import { stagePeople } from "../stage-people"

/** The people who belong on the stage of this meeting, in order of precedence. The first `inFront` belong in its first row. */
export type RankedStage = {
  readonly order: readonly string[]
  readonly place: ReadonlyMap<string, number>
  readonly inFront: number
}

export function precedenceOf(input: SeatHallInput): RankedStage {
  const candidates = input.participants.filter(({ presidiumDuty }) => presidiumDuty !== "")
  const strokes = input.settings.behindOrder === "stroke" ? strokeRanks(candidates, input.customs) : new Map()
  const { front, behind } = stagePeople(input, strokes)
  const order = [...front, ...behind].map(({ person }) => person.id)
  return { order, place: new Map(order.map((id, index) => [id, index])), inFront: front.length }
}

/**
 * Who has to go to another row of the stage, and to which; null for somebody for whom the stage has no room any more.
 * `moved` are those whose precedence is new: newcomers, a new chair, people with a new rank. Each goes to the row that this
 * precedence calls for, and a row that is then too full passes its last person on to the next.
 */
export function newStageRows(
  input: SeatHallInput,
  at: ReadonlyMap<string, string>,
  moved: readonly string[],
): Map<string, number | null> {
  const stage = new Map(input.geometry.seats.filter(({ area }) => area === "stage").map((seat) => [seat.id, seat]))
  if (stage.size === 0 || moved.length === 0) return new Map()
  const { order, place, inFront } = precedenceOf(input)
  const lastRow = Math.max(...Array.from(stage.values(), ({ rowIndex }) => rowIndex))
  const locked = new Set(input.locked.map(({ participationId }) => participationId))
  const seatOf = (id: string): Seat | undefined => stage.get(at.get(id) ?? "")
  const movers = order.filter((id) => moved.includes(id) && !locked.has(id))
  const rowOf = new Map<string, number>()
  for (const id of order) {
    const seat = seatOf(id)
    if (seat && !locked.has(id) && !movers.includes(id)) rowOf.set(id, seat.rowIndex)
  }
  const rowsOf = (ids: readonly string[]): number[] => ids.flatMap((id) => rowOf.get(id) ?? [])
  for (const id of movers) {
    const own = place.get(id) ?? 0
    const first = rowsOf(order.slice(inFront, own)).at(-1) ?? Math.min(inFront, 1, lastRow)
    const last = rowsOf(order.slice(own + 1))[0] ?? lastRow
    // Between two rows, whoever sits in either of them stays there.
    const behind = Math.max(first, Math.min(seatOf(id)?.rowIndex ?? first, last))
    rowOf.set(id, own < inFront ? 0 : behind)
  }
  const pinned = new Set([...at].filter(([id]) => !rowOf.has(id)).map(([, seatId]) => seatId))
  for (let row = 0; row <= lastRow; row++) {
    const room = [...stage.values()].filter(
      ({ id, rowIndex, blocked }) => rowIndex === row && !blocked && !pinned.has(id),
    )
    for (const id of order.filter((other) => rowOf.get(other) === row).slice(room.length)) rowOf.set(id, row + 1)
  }
  const changed = [...rowOf].filter(([id, row]) => row !== seatOf(id)?.rowIndex)
  return new Map(changed.map(([id, row]) => [id, row > lastRow ? null : row]))
}
