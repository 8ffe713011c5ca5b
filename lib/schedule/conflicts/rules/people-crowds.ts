import type { Finding } from "../schema"
import { crowdsIn, linksOf, MOST_AT_ONCE, spanOf } from "./crowds"
import { makeFinding } from "./make-finding"
import { idsOf, type Prepared, type Slot } from "./prepare"
import type { Timelines } from "./timelines"

/** Meetings of which people need too many at once. `links`: for each slot the earlier one that it clashes with. */
type Crowd = { from: number; to: number; links: Map<Slot, Slot>; people: Set<number> }

/** The timelines without the items that are marked. `reach` is left as it was: it may only be too late. */
function without({ starts, items, reach }: Timelines, marked: Uint8Array): Timelines {
  const keptBefore = new Int32Array(items.length + 1)
  for (let at = 0; at < items.length; at += 1) keptBefore[at + 1] = (keptBefore[at] ?? 0) + (marked[at] ? 0 : 1)
  const isKept = (_: number, at: number): boolean => !marked[at]
  return { starts: starts.map((at) => keptBefore[at] ?? 0), items: items.filter(isKept), reach: reach.filter(isKept) }
}

/** True when more slots of the timeline than a crowd needs follow each other without a gap. Looks at no slot. */
function hasLongChain({ items, reach }: Timelines, from: Int32Array, first: number, end: number): boolean {
  let length = 1
  for (let at = first + 1; at < end && length <= MOST_AT_ONCE; at += 1)
    length = (from[items[at] ?? 0] ?? 0) < (reach[at - 1] ?? 0) ? length + 1 : 1
  return length > MOST_AT_ONCE
}

function findingOf({ from, to, links, people }: Crowd, prepared: Prepared): Finding {
  const pairs = Array.from(links, ([b, a]) => ({ a: a.id, b: b.id, people: [] }))
  const crowd = new Set(pairs.flatMap(({ a, b }) => [a, b])).size
  const [{ a, b } = { a: "", b: "" }] = pairs
  const ids = idsOf(Int32Array.from(people).sort(), prepared.roster)
  const parts = { a, b, from, to, minutes: to - from, people: ids, pairs, tag: "crowd" }
  return makeFinding({ kind: "person_twice", crowd }, parts, prepared)
}

/**
 * One finding for each time at which people are needed in a crowd of meetings, and the timelines without those meetings. Outside
 * holds and meetings that a person may skip belong to no crowd.
 */
export function peopleCrowds(
  prepared: Prepared,
  clashes: (a: Slot, b: Slot) => boolean,
): { findings: Finding[]; rest: Timelines } {
  const { slots, roster } = prepared
  const lines = prepared.timelines()
  const crowds: Crowd[] = []
  let marked: Uint8Array | null = null
  // Most people of a crowd have the same meetings as the one before.
  let last: { run: readonly Slot[]; crowd: Crowd | null } = { run: [], crowd: null }
  const crowdOf = (run: readonly Slot[]): Crowd | null => {
    const links = linksOf(run, clashes)
    if (links.length === 0) return null
    const { from, to } = spanOf(links)
    const known = crowds.find((crowd) => crowd.from < to && from < crowd.to)
    const crowd = known ?? { from, to, links: new Map<Slot, Slot>(), people: new Set<number>() }
    if (!known) crowds.push(crowd)
    crowd.from = Math.min(crowd.from, from)
    crowd.to = Math.max(crowd.to, to)
    for (const [a, b] of links)
      if (!crowd.links.has(b)) crowd.links.set(b, a)
      else if (!crowd.links.has(a)) crowd.links.set(a, b)
    return crowd
  }
  for (let person = 0; person < roster.people.length; person += 1) {
    const first = lines.starts[person] ?? 0
    const end = lines.starts[person + 1] ?? 0
    if (!hasLongChain(lines, prepared.from, first, end)) continue
    const own = Array.from(lines.items.subarray(first, end), (index) => slots[index])
    const needed = own.filter(
      (slot): slot is Slot => !!slot?.meeting && !slot.optional?.has(person) && !slot.windows?.has(person),
    )
    let at = 0
    for (const run of crowdsIn(needed)) {
      const isSame = run.length === last.run.length && run.every((slot, place) => slot === last.run[place])
      if (!isSame) last = { run, crowd: crowdOf(run) }
      last.crowd?.people.add(person)
      marked ??= new Uint8Array(lines.items.length)
      for (const slot of run) {
        at = own.indexOf(slot, at)
        marked[first + at] = 1
      }
    }
  }
  return { findings: crowds.map((crowd) => findingOf(crowd, prepared)), rest: marked ? without(lines, marked) : lines }
}
