import type { Finding } from "../schema"
import { type Against, type Group, groupPairs } from "./group-pairs"
import { makeFinding } from "./make-finding"
import { peopleCrowds } from "./people-crowds"
import { sweepPeople } from "./person-sweep"
import { idsOf, type Prepared, type Slot } from "./prepare"

/** Travel that takes longer than the time available. */
type Way = { gap: number; needed: number; fromVenueId: string; toVenueId: string }

/** All people of a group, and those of each of its pairs, as participation ids. */
function peopleOf(group: Group<Against>, { roster }: Prepared): Pick<Finding, "people" | "pairs"> {
  const [only] = group.pairs
  if (only && group.pairs.length === 1) {
    const people = idsOf(only.people, roster)
    return { people, pairs: [{ a: only.a, b: only.b, people }] }
  }
  const all = new Set(group.pairs.flatMap((pair) => pair.people).sort((x, y) => x - y))
  return {
    people: idsOf(all, roster),
    pairs: group.pairs.map(({ a, b, people }) => ({ a, b, people: idsOf(people, roster) })),
  }
}

/** True when one of the two is tentative, or when all shared people are optional at one of them. */
const isMild = (a: Slot, b: Slot, people: readonly number[]): boolean =>
  a.tentative ||
  b.tentative ||
  [a.optional, b.optional].some((optional) => optional !== null && people.every((person) => optional.has(person)))

const atMost = (group: Group<Against>) => (group.pairs.every((pair) => pair.mild) ? "warning" : "blocksSaving")

function against(a: Slot, b: Slot, people: number[], from: number, to: number): Against {
  // The meeting of this plan comes first, the outside hold second.
  const [first, second] = a.meeting ? [a, b] : [b, a]
  return { a: first.id, b: second.id, outsideTitle: second.outsideTitle, from, to, people, mild: isMild(a, b, people) }
}

/** The time that a person needs in both slots. It ends before it begins if there is a gap. */
function sharedTime(a: Slot, b: Slot, person: number): { from: number; to: number } {
  const first = a.windows?.get(person) ?? a
  const second = b.windows?.get(person) ?? b
  return { from: Math.max(first.from, second.from), to: Math.min(first.to, second.to) }
}

/** Leaves out those who come for agenda items that are at least `needed` minutes away from the other slot. */
function stillAffected(a: Slot, b: Slot, people: number[], needed: number): number[] {
  if (!a.windows && !b.windows) return people
  return people.filter((person) => {
    const { from, to } = sharedTime(a, b, person)
    return from - to < needed
  })
}

/** Two slots of the same people that overlap; `a` begins first. Nobody may be left who is needed in both at once. */
export function twiceAgainst(a: Slot, b: Slot, people: number[]): Against {
  if (!a.windows && !b.windows) return against(a, b, people, Math.max(a.from, b.from), Math.min(a.to, b.to))
  const affected = stillAffected(a, b, people, 0)
  const times = affected.map((person) => sharedTime(a, b, person))
  return against(a, b, affected, Math.min(...times.map(({ from }) => from)), Math.max(...times.map(({ to }) => to)))
}

/** Two slots with less time in between than travelling takes (`needed` minutes). */
export const hurriedAgainst = (a: Slot, b: Slot, people: number[], needed: number): Against & { way: Way } => ({
  a: a.id,
  b: b.id,
  outsideTitle: a.outsideTitle ?? b.outsideTitle,
  from: a.to,
  to: b.from,
  people: stillAffected(a, b, people, needed),
  mild: isMild(a, b, people),
  way: { gap: b.from - a.to, needed, fromVenueId: a.venueId ?? "", toVenueId: b.venueId ?? "" },
})

export function twiceFinding(group: Group<Against>, prepared: Prepared): Finding {
  const { from, to, outsideTitle } = group.pairs[0] as Against
  const parts = { a: group.a, b: group.b, outsideTitle, from, to, minutes: to - from, ...peopleOf(group, prepared) }
  return makeFinding({ kind: "person_twice" }, { ...parts, atMost: atMost(group) }, prepared)
}

export function hurriedFinding(group: Group<Against & { way: Way }>, prepared: Prepared): Finding {
  const { from, to, outsideTitle, way } = group.pairs[0] as Against & { way: Way }
  const minutes = way.needed - way.gap
  const parts = { a: group.a, b: group.b, outsideTitle, from, to, minutes, ...peopleOf(group, prepared) }
  return makeFinding({ kind: "travel_too_short", ...way }, { ...parts, atMost: atMost(group) }, prepared)
}

/** True when two slots may share people: a meeting and those inside it, two outside holds, or a meeting and the ride to it. */
export const maySharePeople = (a: Slot, b: Slot, prepared: Prepared): boolean =>
  (a.meeting === null && b.meeting === null) ||
  a.serves === b.id ||
  b.serves === a.id ||
  (a.meeting !== null && b.meeting !== null && prepared.tree.related(a.id, b.id))

/**
 * People who are in two places at once, or who cannot get from one place to the next in time. A meeting and those
 * inside it may share people, who are then in the inner one. Pairs with a room conflict (`alreadyTogether`) are left
 * out, because that finding names the people already.
 */
export function peopleClashes(
  prepared: Prepared,
  alreadyTogether: (a: string, b: string) => boolean,
  gathered: boolean,
): Finding[] {
  const { slots, plan } = prepared
  const exempt = (a: Slot, b: Slot): boolean => maySharePeople(a, b, prepared)
  const crowds = gathered ? peopleCrowds(prepared, (a, b) => !exempt(a, b) && !alreadyTogether(a.id, b.id)) : null
  const sweep = sweepPeople(prepared, plan.travel, exempt, crowds?.rest)
  const groupsOf = <P extends Against>(pairs: readonly P[]): Group<P>[] =>
    gathered ? groupPairs(pairs, prepared) : pairs.map((pair) => ({ a: pair.a, b: pair.b, pairs: [pair] }))
  const twice = sweep.twice
    .map(({ a, b, people }) => twiceAgainst(slots[a] as Slot, slots[b] as Slot, people))
    .filter((pair) => pair.people.length > 0 && !alreadyTogether(pair.a, pair.b))
  const hurried = sweep.hurried
    .map(({ a, b, people, needed }) => hurriedAgainst(slots[a] as Slot, slots[b] as Slot, people, needed))
    .filter((pair) => pair.people.length > 0)
  return [
    ...(crowds?.findings ?? []),
    ...groupsOf(twice).map((group) => twiceFinding(group, prepared)),
    ...groupsOf(hurried).map((group) => hurriedFinding(group, prepared)),
  ]
}
