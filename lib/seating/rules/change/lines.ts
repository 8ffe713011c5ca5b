import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { isDeputyHead, isHead } from "@/lib/core/people/rules/heads"
import type { Participant } from "@/lib/core/people/schema"
import type { Seat } from "@/lib/core/venues/schema"
import { excusedFromOrder } from "../check-constraints"
import type { Asked } from "../constraints/asked"
import { freeAccessibleSeats } from "./anywhere"
import { blockLine } from "./block-line"
import type { Line, LineContext } from "./line"
import { rostrumLine } from "./rostrum-line"
import { slotMap } from "./slots"
import { type SortedOut, sitsByTable } from "./sort-out"
import { precedenceOf } from "./stage-rows"

export type Lines = {
  lines: Line[]
  /** Newcomers for whom no row or block exists yet. */
  homeless: string[]
}

/**
 * The rows and blocks affected by a change: those with a person who leaves, a broken seat in use, or a newcomer. People
 * of different lines never swap places, so each line is solved separately. `asked`: the requirements before the change.
 */
export function linesOf(plan: SortedOut, asked: Asked): Lines {
  const context = groundOf(plan, asked)
  const { person, slots } = context
  const waiting = new Map<string, string[]>()
  const homeless: string[] = []
  for (const id of plan.waiting) {
    const key = keyOfWaiting(context, id)
    if (key === null) homeless.push(id)
    else waiting.set(key, [...(waiting.get(key) ?? []), id])
  }
  const touched = new Set([...context.vacated.keys(), ...waiting.keys()])
  for (const [id, seatId] of plan.at) {
    if (!plan.broken.has(seatId) && !plan.reranked.has(id)) continue
    touched.add(keyOf(person.get(id), slots.seatOf.get(seatId)))
  }
  const lines = [...touched].sort().flatMap((key) => {
    const line = key.startsWith("stage/") ? rostrumLine : blockLine
    if (line === blockLine && sitsByTable(plan.input)) return []
    return line(context, key, waiting.get(key) ?? []) ?? []
  })
  const seated = new Set(lines.flatMap((line) => line.order))
  return { lines, homeless: [...homeless, ...plan.waiting.filter((id) => !seated.has(id) && !homeless.includes(id))] }
}

/** The line of a person on this seat. */
function keyOf(person: Participant | undefined, seat: Seat | undefined): string {
  if (seat?.area === "stage") return `stage/${seat.rowIndex}`
  if (person?.category === "DEPUTY" && person.groupId !== null) return `delegation/${person.groupId}`
  return `zone/${person?.category ?? ""}`
}

function keyOfWaiting({ person, members, vacated, plan }: LineContext, id: string): string | null {
  const row = plan.stageRows.get(id) ?? null
  if (row !== null) return `stage/${row}`
  if (person.get(id)?.wheelchair && freeAccessibleSeats(plan, plan.at).length > 0) return null
  const key = keyOf(person.get(id), undefined)
  return members.has(key) || vacated.has(key) ? key : null
}

function groundOf(plan: SortedOut, asked: Asked): LineContext {
  const { input, at, was, broken } = plan
  const slots = slotMap(input.geometry)
  const person = new Map(input.participants.map((participant) => [participant.id, participant]))
  const escorted = new Set(plan.holds.map((hold) => hold.forParticipationId))
  const stays = new Set([...input.locked.map((lock) => lock.participationId), ...excusedFromOrder(asked)])
  const members = new Map<string, string[]>()
  const put = (into: Map<string, string[]>, key: string, value: string): void => {
    const list = into.get(key)
    if (list) list.push(value)
    else into.set(key, [value])
  }
  for (const [id, seatId] of at) {
    const participant = person.get(id)
    const seat = slots.seatOf.get(seatId)
    put(members, keyOf(participant, seat), id)
    const onStage = seat?.area === "stage"
    if (!onStage && participant && fixed(participant, input.settings.headsInFront)) stays.add(id)
    if (!onStage && (escorted.has(id) || was.get(id) !== seatId)) stays.add(id)
    if (broken.has(seatId)) stays.delete(id)
  }
  const taken = new Set(at.values())
  const vacated = new Map<string, string[]>()
  const lose = (owner: string, seatId: string): void => {
    if (taken.has(seatId) || broken.has(seatId)) return
    put(vacated, keyOf(listedAs(plan.before.participants, owner), slots.seatOf.get(seatId)), seatId)
  }
  for (const [id, seatId] of was) lose(id, seatId)
  const heldSeats = new Set([...plan.holds, ...plan.reserves].map((kept) => kept.seatId))
  for (const hold of plan.before.holds) if (!heldSeats.has(hold.seatId)) lose(hold.forParticipationId, hold.seatId)
  const left = new Set([...vacated.values()].flat())
  const spare = new Set<string>()
  return {
    plan,
    slots,
    person,
    stays,
    precedence: precedenceOf(input),
    precedenceBefore: precedenceOf(plan.before),
    vacated,
    members,
    isFree: (seat) =>
      !(seat.blocked || seat.accessible || taken.has(seat.id) || heldSeats.has(seat.id)) &&
      !(left.has(seat.id) || spare.has(seat.id)),
    takeSpare: (seatIds) => {
      for (const seatId of seatIds) spare.add(seatId)
    },
  }
}

const fixed = (person: Participant, headsInFront: boolean): boolean =>
  person.nearExit || person.wheelchair || (headsInFront && (isHead(person) || isDeputyHead(person)))
