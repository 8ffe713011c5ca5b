import { blocksPublishing } from "@/lib/kernel/severity"
import { type ConflictPlan, FINDING_KINDS, type Finding } from "../schema"
import { fitFindings } from "./fit"
import { mealFindings } from "./meals/meal-findings"
import { meetingsIn } from "./meetings-in"
import { orderFindings } from "./order/order-findings"
import { peopleClashes } from "./people-clashes"
import { type Prepared, prepare } from "./prepare"
import { roomClashes } from "./room-clashes"
import { visibleFindings } from "./severity"
import { treeFindings } from "./tree-findings"

const pairKey = (a: string, b: string): string => (a < b ? `${a}|${b}` : `${b}|${a}`)

/**
 * All conflicts of a plan by time, for rooms and for people in any role. Intervals are half-open, so back-to-back
 * meetings do not conflict. Cancelled and unscheduled meetings are ignored. `gathered`: one meeting in conflict with
 * several meetings of one heading is one finding, and so is a crowd; false = one finding per pair.
 */
export function findConflicts(plan: ConflictPlan, prepared: Prepared = prepare(plan), gathered = true): Finding[] {
  const rooms = visibleFindings(roomClashes(prepared, gathered), plan.settings)
  const people = peopleClashes(prepared, bothInOneRoom(rooms), gathered)
  const own = [...fitFindings(prepared), ...treeFindings(prepared), ...orderFindings(prepared)]
  return inOrder([...rooms, ...visibleFindings([...people, ...own, ...mealFindings(prepared)], plan.settings)])
}

/**
 * True for two meetings that already conflict over a room. Their people are part of that finding and are not reported
 * again.
 */
export function bothInOneRoom(rooms: readonly Finding[]): (a: string, b: string) => boolean {
  const together = new Set(
    rooms.flatMap((finding) =>
      finding.kind === "room_taken" && !finding.marginOnly && finding.b !== null ? [pairKey(finding.a, finding.b)] : [],
    ),
  )
  const crowdOf = new Map<string, Finding>()
  for (const finding of rooms)
    if (finding.kind === "room_taken" && finding.crowd && !finding.marginOnly)
      for (const id of meetingsIn(finding)) crowdOf.set(id, finding)
  return (a, b) => (crowdOf.has(a) && crowdOf.get(a) === crowdOf.get(b)) || together.has(pairKey(a, b))
}

/** Sorts by time, blocking findings before warnings. Sorts in place. */
export function inOrder(found: Finding[]): Finding[] {
  const rank = (finding: Finding): number => (blocksPublishing(finding) ? 0 : 100) + FINDING_KINDS.indexOf(finding.kind)
  return found.sort((x, y) => x.from - y.from || rank(x) - rank(y) || (x.id < y.id ? -1 : x.id > y.id ? 1 : 0))
}
