import { isPlenary, kindRules } from "@/lib/core/meetings/schema/kinds"
import { overlaps } from "@/lib/kernel/interval"
import { oncePer } from "@/lib/kernel/recent"
import { isOpenIn } from "./open"
import type { Prepared, Slot } from "./prepare"

/** A desk or an exhibition that stays open while sessions come and go. It keeps nobody from them. */
function isBackdrop(slot: Slot, beside: readonly Slot[], { plan }: Prepared): boolean {
  if (!slot.meeting || beside.length === 0) return false
  if (kindRules(slot.meeting.kind).meal === "dropIn") return true
  const inside = beside.filter(({ from, to }) => slot.from <= from && to <= slot.to)
  const firstEnd = inside.reduce((end, { to }) => Math.min(end, to), slot.to)
  return isOpenIn(plan, slot.meeting) && inside.some(({ from }) => from >= firstEnd)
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
  const backdrops = new Set(
    [...beside].filter(([slot, others]) => isBackdrop(slot, others, prepared)).map(([slot]) => slot),
  )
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

/** Looks up, for any time of this meeting, a session that must not run beside it because one of the two is for all. */
export function rivalsOf(meetingId: string, prepared: Prepared): (from: number, to: number) => Slot | undefined {
  const forAll = sessionsForAll(prepared)
  const sessions = forAll.size > 0 ? [...parallelSessions(prepared).keys()] : []
  const isBackdropItself =
    prepared.meetings.get(meetingId)?.from !== null && sessions.every(({ id }) => id !== meetingId)
  const rivals = isBackdropItself
    ? []
    : sessions.filter(
        ({ id }) =>
          id !== meetingId && (forAll.has(id) || forAll.has(meetingId)) && !prepared.tree.related(id, meetingId),
      )
  return (from, to) => rivals.find((rival) => overlaps(rival, { from, to }))
}
