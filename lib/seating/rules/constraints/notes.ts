import { isHead } from "@/lib/core/people/rules/heads"
import type { Participant } from "@/lib/core/people/schema"
import type { SeatHallInput, SeatingNote, SeatReserve } from "../../schema"
import type { Constraint } from "../../schema/constraint"
import { hasTarget } from "./near"
import type { Company } from "./who-where"

/**
 * Problems of the input: too many people, two heads, requirements about things that do not exist. The rest is still
 * used.
 */
export function inputNotes(input: SeatHallInput, company: Company): SeatingNote[] {
  const seats = input.geometry.seats.filter((seat) => !seat.blocked).length
  const people = company.people.length
  const crowd: SeatingNote[] = people > seats ? [{ code: "too_many_people", people, seats }] : []
  return [...crowd, ...twoHeads(company.people), ...lost(input)]
}

function twoHeads(people: readonly Participant[]): SeatingNote[] {
  const heads = new Map<string, Participant[]>()
  for (const person of people) {
    if (person.category !== "DEPUTY" || person.groupId === null || !isHead(person)) continue
    heads.set(person.groupId, [...(heads.get(person.groupId) ?? []), person])
  }
  return [...heads.values()].flatMap((both): SeatingNote[] => {
    if (both.length < 2) return []
    const names = { list: both.map(({ name }) => name) }
    return [{ code: "two_heads", delegation: both[0]?.groupName ?? "", count: both.length, names }]
  })
}

/** Requirements that name people who are not on the list, or delegations, places and targets that do not exist. */
function lost({ geometry, participants, constraints = [] }: SeatHallInput): SeatingNote[] {
  // Computed on first use, because most requirements name no people and seats.
  const people = once(() => new Set(participants.map(({ id }) => id)))
  const groups = once(() => new Set(participants.flatMap(({ groupId }) => groupId ?? [])))
  const seats = once(() => new Set(geometry.seats.map(({ id }) => id)))
  const areas = once(() => new Set(geometry.seats.map(({ area }) => area)))
  const tables = once(() => new Set(geometry.tables.map(({ id }) => id)))
  const missing = (asked: readonly string[], there: () => ReadonlySet<string>): number =>
    asked.length === 0 ? 0 : asked.filter((id) => !there().has(id)).length
  return constraints.flatMap((constraint, index): SeatingNote[] => {
    if (!constraint.active) return []
    const number = index + 1
    const notes: SeatingNote[] = []
    const say = (what: "people" | "groups" | "places", count: number): void => {
      if (count > 0) notes.push({ code: "constraint_lost", number, what, count })
    }
    say("people", missing(namedPeople(constraint), people))
    say(
      "groups",
      missing("groups" in constraint ? constraint.groups : "who" in constraint ? constraint.who.groups : [], groups),
    )
    if ("where" in constraint) {
      const rows = constraint.where.rows.filter(
        ({ area, from }) => !geometry.seats.some((seat) => seat.area === area && seat.rowIndex >= from),
      )
      const { areas: asked, seats: named, tables: at } = constraint.where
      say("places", missing(asked, areas) + missing(named, seats) + missing(at, tables) + rows.length)
    }
    const target = constraint.kind === "near" ? constraint.target : constraint.kind === "tellers" ? "ballotBox" : null
    if (target && !hasTarget(geometry, target)) notes.push({ code: "constraint_without_target", number, target })
    return notes
  })
}

function once<T>(make: () => T): () => T {
  let made: { value: T } | null = null
  return () => {
    made ??= { value: make() }
    return made.value
  }
}

function namedPeople(constraint: Constraint): readonly string[] {
  if (constraint.kind === "tellers") return [...constraint.people, ...constraint.candidates]
  return "people" in constraint ? constraint.people : "who" in constraint ? constraint.who.people : []
}

/** Delegations that got fewer reserved seats than requested. */
export function reserveNotes(
  wished: ReadonlyMap<string, number>,
  reserves: readonly SeatReserve[],
  people: readonly Participant[],
): SeatingNote[] {
  return [...wished].flatMap(([group, seats]): SeatingNote[] => {
    const kept = reserves.filter((reserve) => reserve.groupId === group).length
    const member = people.find(({ groupId, category }) => groupId === group && category === "DEPUTY")
    if (kept >= seats || !member) return []
    return [{ code: "reserve_short", delegation: member.groupName, seats: seats - kept }]
  })
}
