import type { Named } from "@/lib/core/contracts/change"
import type { Participant } from "@/lib/core/people/schema"
import { seatName } from "@/lib/core/venues/rules/seat-name"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { SeatTaken } from "@/lib/seating/schema"
import type { CardMove, ChangeProposal } from "@/lib/seating/schema/change"
import type { CardLine, RowStrip } from "../schema/lines"
import type { ChangeRecord } from "../schema/record"

type Plan = { readonly seats: readonly SeatTaken[]; readonly geometry: HallGeometry }
type NameOf = (participationId: string) => string

export function cardLines(cards: ChangeProposal["cards"], { geometry }: Plan, nameOf: NameOf): CardLine[] {
  const seatOf = new Map(geometry.seats.map((seat) => [seat.id, seat]))
  const name = (seatId: string | null): CardLine["from"] => {
    const seat = seatId === null ? undefined : seatOf.get(seatId)
    return seat ? { seatId: seat.id, ...seatName(seat) } : null
  }
  return cards.map(({ participationId, from, to }) => ({
    participationId,
    name: nameOf(participationId),
    from: name(from),
    to: name(to),
  }))
}

/**
 * The row of the rostrum on which cards move, before and after, from the left of the hall. Null when none does there.
 * With several rows, the one in front.
 */
export function rowStrip(cards: readonly CardMove[], { seats, geometry }: Plan, nameOf: NameOf): RowStrip | null {
  const rowOf = new Map(geometry.seats.flatMap((seat) => (seat.area === "stage" ? [[seat.id, seat.rowIndex]] : [])))
  const rows = cards.flatMap(({ from, to }) => [from, to]).flatMap((seatId) => rowOf.get(seatId ?? "") ?? [])
  if (rows.length === 0) return null
  const front = Math.min(...rows)
  const row = geometry.seats
    .filter((seat) => seat.area === "stage" && seat.rowIndex === front && !seat.blocked)
    .sort((a, b) => a.x - b.x)
  const before = new Map(seats.map((seat) => [seat.seatId, seat.participationId]))
  const after = new Map(before)
  for (const { from } of cards) if (from !== null) after.delete(from)
  for (const { participationId, to } of cards) if (to !== null) after.set(to, participationId)
  const people = (at: ReadonlyMap<string, string>): (Named | null)[] =>
    row.map(({ id }) => {
      const sits = at.get(id)
      return sits === undefined ? null : { id: sits, name: nameOf(sits) }
    })
  const was = people(before)
  const is = people(after)
  const used = row.flatMap((_, place) => (was[place] || is[place] ? [place] : []))
  const [first = 0, last = 0] = [used[0], used.at(-1)]
  const cut = <T>(list: readonly T[]): T[] => list.slice(first, last + 1)
  return { labels: cut(row.map((seat) => seat.label)), before: cut(was), after: cut(is) }
}

export const nameIn = (people: readonly Participant[]): NameOf => {
  const names = new Map(people.map(({ id, name }) => [id, name]))
  return (id) => names.get(id) ?? ""
}

type SeatMove = { participationId: string; from: string | null; to: string | null; reason: null }

/** The moves that take a change's cards back. Those who are `gone` are left out, and its subject may sit anywhere by now. */
export const movesBack = (
  cards: ChangeRecord["seats"][number]["cards"],
  current: ReadonlyMap<string, string>,
  subjectId: string,
  gone: readonly string[],
): SeatMove[] =>
  cards
    .filter(({ participationId, from, to }) => !gone.includes(participationId) && from?.seatId !== to?.seatId)
    .filter(({ participationId, from }) => current.get(participationId) !== from?.seatId)
    .map(({ participationId, from, to }) => ({
      participationId,
      from: to?.seatId ?? (participationId === subjectId ? current.get(subjectId) : null) ?? null,
      to: from?.seatId ?? null,
      reason: null,
    }))
