import { isPause, isPlenary, kindRules } from "@/lib/core/meetings/schema/kinds"
import { overlaps } from "@/lib/kernel/interval"
import { oncePer } from "@/lib/kernel/recent"
import { isOpenIn } from "./open"
import type { Prepared, Slot } from "./prepare"

/** An exhibition that stays open while sessions come and go. */
function outlasts(slot: Slot, beside: readonly Slot[], { plan }: Prepared): boolean {
  const inside = beside.filter(({ from, to }) => slot.from <= from && to <= slot.to)
  const firstEnd = inside.reduce((end, { to }) => Math.min(end, to), slot.to)
  return slot.meeting !== null && isOpenIn(plan, slot.meeting) && inside.some(({ from }) => from >= firstEnd)
}

/** Exhibitions, and desks or breaks beside other sessions. They keep nobody from a session. */
function backdropsIn(beside: ReadonlyMap<Slot, readonly Slot[]>, prepared: Prepared): Set<Slot> {
  const lasting = new Set([...beside].flatMap(([slot, others]) => (outlasts(slot, others, prepared) ? slot : [])))
  const dropIns = [...beside].flatMap(([slot, others]) =>
    kindRules(slot.meeting?.kind ?? "").meal === "dropIn" && others.some((other) => !lasting.has(other)) ? slot : [],
  )
  return new Set([...lasting, ...dropIns])
}

/** The sessions that take their audience's time, each with those of them that overlap it. */
const parallelSessions = oncePer((prepared: Prepared): Map<Slot, Slot[]> => {
  const beside = new Map<Slot, Slot[]>()
  let running: Slot[] = []
  for (const slot of prepared.slots.filter(({ meeting }) => meeting)) {
    running = running.filter(({ to }) => to > slot.from)
    const others = running.filter(({ id }) => !prepared.tree.related(id, slot.id))
    for (const other of others) beside.get(other)?.push(slot)
    beside.set(slot, others)
    running.push(slot)
  }
  const backdrops = backdropsIn(beside, prepared)
  for (const slot of backdrops) beside.delete(slot)
  for (const [slot, others] of beside)
    beside.set(
      slot,
      others.filter((other) => !backdrops.has(other)),
    )
  return beside
})

/**
 * The ids of the sessions for all, at an event with open sessions: plenaries, and sessions that are open or for most people and
 * begin when nothing else is on. A session that needs the same people is a mistake, and so is no alternative to attend.
 */
export const sessionsForAll = oncePer((prepared: Prepared): ReadonlySet<string> => {
  const { plan } = prepared
  const ids = new Set<string>()
  if (!plan.settings?.hasOpenSessions) return ids
  for (const [{ id, meeting, from, people }, others] of parallelSessions(prepared)) {
    if (!meeting) continue
    const isWide = isOpenIn(plan, meeting) || prepared.peopleOf(id).length * 2 > plan.participants.length
    const isAlternative = (other: Slot): boolean =>
      other.from <= from && !other.people.some((person) => people.includes(person))
    if (isPlenary(meeting) || (isWide && !others.some(isAlternative))) ids.add(id)
  }
  return ids
})

/** Tells whether two meetings must not run side by side: one is for all, or is a break or meal that runs alone. */
export const rivalryIn = oncePer((prepared: Prepared): ((a: string, b: string) => boolean) => {
  if (!prepared.plan.settings?.hasOpenSessions) return () => false
  const exclusive = new Set(sessionsForAll(prepared))
  const backdrops = new Set(prepared.slots.map(({ id }) => id))
  for (const [{ id, meeting }, others] of parallelSessions(prepared)) {
    backdrops.delete(id)
    if (meeting && isPause(meeting) && others.length === 0) exclusive.add(id)
  }
  return (a, b) =>
    a !== b &&
    (exclusive.has(a) || exclusive.has(b)) &&
    !backdrops.has(a) &&
    !backdrops.has(b) &&
    !prepared.tree.related(a, b)
})

/** Looks up, for any time of this meeting, a session that must not run beside it. */
export function rivalsOf(meetingId: string, prepared: Prepared): (from: number, to: number) => Slot | undefined {
  const areRivals = rivalryIn(prepared)
  const rivals = prepared.slots.filter(({ id, meeting }) => meeting && areRivals(meetingId, id))
  return (from, to) => rivals.find((rival) => overlaps(rival, { from, to }))
}
