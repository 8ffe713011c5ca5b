import { DAY } from "@/lib/kernel/day-minutes"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { contains, uncovered } from "@/lib/kernel/interval"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import type { DutyFacts, RosterWish, Shift } from "../schema"
import { DUTY_ROLES } from "../schema"
import { dutyLedger } from "./fairness"
import { hindranceOf, isAhead, isOffDuty, swappedShifts, withShifts } from "./fit"
import { shareOutShifts } from "./share-out"
import type { DutyCalendar } from "./slots"
import { blankShift, slotOf, spansFor } from "./slots"
/** `put`: new and changed shifts; the id of a new one begins with `NEW_SHIFT`. `drop`: those that go. */
export type ShiftChange = { readonly put: readonly Shift[]; readonly drop?: readonly Shift[] }
export const NEW_SHIFT = "new "

/** An agreed swap stands as long as its holder takes turns in that role and is not on leave. */
const swapStands = (facts: DutyFacts, shift: Shift): boolean =>
  shift.swapped &&
  facts.members.some(({ id, role }) => id === shift.holderId && role === shift.role && !isOffDuty(facts, id, shift))

/**
 * A roster for some days, and the facts after it. Shifts that have begun, were swapped by agreement or reach beyond these days
 * stay, and new ones are cut to fit around them. A shift of the same time keeps its id. `agreed`: how many swapped shifts stay.
 * Refuses duty_without_members, and as `spansFor`.
 */
export function proposeRoster(
  facts: DutyFacts,
  wish: RosterWish,
  calendar: DutyCalendar,
  now: number,
): Outcome<Required<ShiftChange> & { after: DutyFacts; agreed: number; seen: string }> {
  const put: Shift[] = []
  let after = facts
  let agreed = 0
  for (const role of DUTY_ROLES) {
    if (!facts.members.some((member) => member.role === role)) return refuse({ code: "duty_without_members" })
    const spans = spansFor(wish, role, calendar.zone)
    if (!spans.ok) return spans
    const whole = { from: spans.value[0]?.from ?? 0, to: spans.value.at(-1)?.to ?? 0 }
    const isDue = (shift: Shift) =>
      shift.role === role && contains(whole, shift) && isAhead(shift, now) && (shift.from > now || !shift.holderId)
    const goes = (shift: Shift) => isDue(shift) && !swapStands(facts, shift)
    agreed += after.shifts.filter((shift) => isDue(shift) && !goes(shift)).length
    const ids = new Map(after.shifts.filter(goes).map(({ id, from, to }) => [`${from} ${to}`, id]))
    const staying = after.shifts.filter((shift) => !goes(shift))
    const covered = staying.filter((shift) => shift.role === role)
    const open = spans.value
      .flatMap((span) => uncovered(span, covered))
      .filter(({ to }) => to > now)
      .map((span) =>
        blankShift(
          ids.get(`${span.from} ${span.to}`) ?? `${NEW_SHIFT}${role} ${span.from}`,
          role,
          slotOf(span, calendar),
        ),
      )
    const members = after.members.map((member) =>
      member.role === role ? { ...member, since: Math.min(member.since ?? Infinity, whole.from) } : member,
    )
    const before = { ...after, members, shifts: staying }
    const given = shareOutShifts(before, role, open)
    put.push(...given)
    after = withShifts(before, given)
  }
  const kept = new Set(after.shifts.map(({ id }) => id))
  return accept({
    put,
    drop: facts.shifts.filter(({ id }) => !kept.has(id)),
    after,
    agreed,
    seen: fingerprint(JSON.stringify([put, facts.shifts])),
  })
}

/** Somebody who was ill pays a shift back no sooner than this after it (minutes). */
const RECOVERY = 3 * DAY

/** At most two changes that find a shift another holder. */
function coverShift(facts: DutyFacts, shift: Shift, now: number): Shift[] {
  // A swap with a later shift of the same kind leaves everybody's counts as they are.
  for (const other of shift.from > now ? facts.shifts : []) {
    if (other.swapped) continue
    if (other.from < shift.to + RECOVERY || other.day !== shift.day || other.night !== shift.night) continue
    const swap = swappedShifts(facts, shift, other, now)
    if (swap.ok) return swap.value
  }
  const burden = shift.day === "workday" ? "all" : shift.day
  const people = [...dutyLedger(facts, shift.role)]
    .sort(([, a], [, b]) => a[burden] - b[burden] || a.all - b.all)
    .map(([id]) => id)
  const freeFor = (candidate: Shift) =>
    people.find((id) => id !== candidate.holderId && !hindranceOf(facts, id, candidate))
  const free = freeFor(shift)
  if (free) return [{ ...shift, holderId: free }]
  for (const other of facts.shifts) {
    if (
      !other.holderId ||
      other.role !== shift.role ||
      !isAhead(other, now) ||
      hindranceOf(facts, other.holderId, shift, other)
    )
      continue
    const third = freeFor(other)
    if (third)
      return [
        { ...shift, holderId: other.holderId },
        { ...other, holderId: third },
      ]
  }
  return [{ ...shift, holderId: null }]
}

/**
 * The shifts that change because somebody's leave is now in the facts: at most two for each that they miss. A shift they are
 * keeping ends now, and its rest has to be taken over. One that nobody can take is left without a holder.
 */
export function repairRoster(facts: DutyFacts, id: string, now: number): Shift[] {
  let after = facts
  for (const shift of facts.shifts) {
    const left = { from: Math.max(shift.from, now), to: shift.to }
    if (shift.holderId !== id || shift.to <= now || !isOffDuty(facts, id, left)) continue
    const splits = shift.takenAt !== null && shift.from < now
    const missed = splits
      ? { ...blankShift(NEW_SHIFT + shift.id, shift.role, { ...shift, ...left }), holderId: id }
      : { ...shift, takenAt: null }
    if (splits) after = withShifts(after, [{ ...shift, to: now }])
    after = withShifts(
      after,
      coverShift(after, missed, now).map((changed) => ({ ...changed, swapped: false })),
    )
  }
  const unchanged = new Set(facts.shifts)
  return after.shifts.filter((shift) => !unchanged.has(shift))
}
