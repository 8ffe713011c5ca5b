import { isSame } from "@/lib/kernel/same"
import type { ItineraryEntry, PlanSnapshot } from "../schema"
import { entriesIn, type Session, sessionsOf } from "./sessions"

/**
 * One person's entries in two plans, of the sessions in which they may differ. Null: the person is not in that plan, and the other
 * side has all their entries. `countAll`: how many they have in the later plan.
 */
export type Revision = {
  readonly was: readonly ItineraryEntry[] | null
  readonly is: readonly ItineraryEntry[] | null
  readonly countAll: () => number
}

const PERSONAL_PARTS = ["roles", "away", "seats", "calls", "remote", "stage"] as const

/** The people whose entry of a session may differ, among `everybody`. */
function findTouched(
  was: Session | undefined,
  is: Session | undefined,
  everybody: readonly string[],
): Iterable<string> {
  const touched = new Set<string>()
  if (!was || !is || was.hallId !== is.hallId || was.usualRole !== is.usualRole || !isSame(was.line, is.line))
    return was?.usualRole || is?.usualRole
      ? everybody
      : new Set([...(was?.roles.keys() ?? []), ...(is?.roles.keys() ?? [])])
  for (const part of PERSONAL_PARTS) {
    for (const [id, value] of was[part]) if (!isSame(value, is[part].get(id))) touched.add(id)
    for (const id of is[part].keys()) if (!was[part].has(id)) touched.add(id)
  }
  return touched
}

/**
 * Compares two plans session by session, so that the work grows with what has changed. Whoever is left out has the same schedule in
 * both. `only`: just these people.
 */
export function revisionsOf(
  before: PlanSnapshot | null,
  after: PlanSnapshot,
  only?: ReadonlySet<string>,
): Map<string, Revision> {
  const idsIn = (plan: PlanSnapshot | null): Set<string> =>
    new Set(plan?.people.map(({ id }) => id).filter((id) => only?.has(id) ?? true))
  const wereListed = idsIn(before)
  const areListed = idsIn(after)
  const staying = [...areListed].filter((id) => wereListed.has(id))
  const older = before ? sessionsOf(before, only) : []
  const newer = sessionsOf(after, only)
  const byId = (sessions: readonly Session[]): Map<string, Session> =>
    new Map(sessions.map((session) => [session.line.meetingId, session]))
  const olderById = byId(older)
  const newerById = byId(newer)
  const touched = new Map(staying.map((id) => [id, { were: [] as Session[], are: [] as Session[] }]))
  // The later sessions come first and by time, which is the order of the entries.
  for (const meetingId of staying.length > 0 ? new Set([...newerById.keys(), ...olderById.keys()]) : []) {
    const was = olderById.get(meetingId)
    const is = newerById.get(meetingId)
    for (const id of findTouched(was, is, staying)) {
      if (was) touched.get(id)?.were.push(was)
      if (is) touched.get(id)?.are.push(is)
    }
  }
  const revisions = new Map<string, Revision>()
  for (const id of new Set([...areListed, ...wereListed])) {
    const { were = older, are = newer } = touched.get(id) ?? {}
    if (touched.has(id) && were.length + are.length === 0) continue
    revisions.set(id, {
      was: wereListed.has(id) ? entriesIn(were, id) : null,
      is: areListed.has(id) ? entriesIn(are, id) : null,
      countAll: () => entriesIn(newer, id).length,
    })
  }
  return revisions
}

/** The entries that somebody had, and has no more. */
export function lostEntries({ was, is }: Pick<Revision, "was" | "is">): ItineraryEntry[] {
  if (!was?.length) return []
  const kept = new Set(is?.map(({ meetingId }) => meetingId))
  return was.filter(({ meetingId }) => !kept.has(meetingId))
}
