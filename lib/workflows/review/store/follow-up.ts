import type { EventState, Writing } from "@/lib/core/contracts/change"
import type { KnownPlan } from "@/lib/core/meetings/queries/known-plan"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { findConsequences, stateOf, type WorkedOut } from "@/lib/workflows/late-change/queries/work-out"
import { applyConsequences } from "@/lib/workflows/late-change/store/apply"
import { blockersAt } from "@/lib/workflows/late-change/store/propose"
import { seatReturned } from "@/lib/workflows/late-change/store/returned"
import { NOTHING } from "@/lib/workflows/late-change/store/write-people"
import { watchArrangements } from "@/lib/workflows/publishing/store/watch-arrangements"
import { type Found, findAbsence, findMoves, findNewcomers } from "../queries/happenings"
import type { Pending } from "../queries/pending"
import type { OpenAnswer } from "../rules/answers"
import { type Decisions, type FollowUp, keyOf, type Part, type ReviewChoices } from "../schema"

/** `marks` identify what was worked out. `hasWritten`: the draft has changed. */
export type FollowedUp = { followUps: FollowUp[]; marks: string[]; meetingIds: string[]; hasWritten: boolean }

type Finder = (state: EventState, decisions: Decisions) => Found | null | Promise<Found | null>

/** `known`: the draft, while nothing has changed it. `isTrial`: all is rolled back, so nothing is prepared for an undo. */
type Following = { readonly compared: string | null; readonly known?: KnownPlan; readonly isTrial: boolean }

const NO_DECISIONS: Decisions = { seats: {}, answers: {} }

/** An absence is always recorded, which marks it as arranged. */
const needsRecord = ({ absence, lines, beforeSeats, afterSeats }: WorkedOut): boolean =>
  absence !== null ||
  lines.halls.length > 0 ||
  lines.seats.some(({ cards }) => cards.length > 0) ||
  [...beforeSeats, ...afterSeats].some(({ apply }) => apply)

async function followOne(
  writing: Writing,
  find: Finder,
  decisions: Decisions,
  { compared, known, isTrial }: Following,
): Promise<Outcome<WorkedOut | null>> {
  const { tx, event } = writing
  const { read, state } = await stateOf(event, tx, known)
  const found = await find(state, decisions)
  if (!found) return accept(null)
  const { before, happening, cause, newcomerIds: [newcomerId = null, ...furtherIds] = [] } = found
  const worked = await findConsequences({ ...writing, read, before }, happening, {
    ...decisions,
    what: cause.what,
    compared,
  })
  if (!needsRecord(worked)) return accept(worked)
  const mended = worked.absence ? worked.lines.meetings : worked.lines.halls
  const hadBlockers = isTrial ? [] : await blockersAt(tx, { event, read }, mended)
  const answers = [...worked.beforeSeats, ...worked.afterSeats]
  const differences = await watchArrangements(writing, { state, answers })
  const people = { ...NOTHING, newcomerId, ...(furtherIds.length > 0 && { furtherIds }) }
  const applied = await applyConsequences(writing, worked, { cause, people, differences, hadBlockers })
  return applied.ok ? accept(worked) : applied
}

/** Seats somebody who is back, however that was entered. Returns whether they lacked a seat. */
async function followReturn(writing: Writing, { pair }: Pending, { id, meetingIds }: OpenAnswer): Promise<boolean> {
  const lacksSeat = (meetingId: string): boolean =>
    pair.charts.is.get(meetingId)?.seats.every(({ participationId }) => participationId !== id) ?? false
  if (!meetingIds.some(lacksSeat)) return false
  const where = { participationId: id, answer: { not: "ATTEND" as const }, noticeId: null }
  const leave = await writing.tx.presence.findFirst({ where, orderBy: { saidAt: "desc" }, select: { saidAt: true } })
  await seatReturned(writing, { participationId: id, saidAt: leave?.saidAt ?? writing.now })
  return true
}

/**
 * Arranges the seats, roles and work that follow from these parts of the draft, whichever page has made them: first for moved
 * meetings, then for absences, returns and newcomers. The event is locked, and the actor runs it.
 */
export async function followUp(
  writing: Writing,
  pending: Pending,
  parts: readonly Part[],
  { decisions, compared }: ReviewChoices,
  isTrial: boolean,
): Promise<Outcome<FollowedUp>> {
  const idsOf = (wanted: Part["kind"]): string[] => parts.filter(({ kind }) => kind === wanted).map(({ id }) => id)
  const done: FollowedUp = { followUps: [], marks: [], meetingIds: [], hasWritten: false }
  const follow = async (key: string, find: Finder): Promise<Outcome<unknown>> => {
    const known = done.hasWritten ? undefined : pending.read
    const followed = await followOne(writing, find, decisions[key] ?? NO_DECISIONS, { compared, known, isTrial })
    if (!followed.ok || !followed.value) return followed
    const { lines, shown, absence } = followed.value
    const { answers, seats, halls, places } = lines
    done.followUps.push({ key, name: absence?.person.name ?? "", answers, seats, halls, places })
    done.marks.push(shown)
    done.meetingIds.push(...lines.meetings.map(({ meetingId }) => meetingId))
    done.hasWritten ||= needsRecord(followed.value)
    return followed
  }
  const places = idsOf("place")
  const absent = idsOf("absence")
  const returned = idsOf("return")
  const added = idsOf("person").filter((id) => !pending.pair.people.was.has(id))
  const moved =
    places.length > 0
      ? await follow("moves", (state, own) => findMoves({ ...writing, state }, pending, places, own))
      : null
  if (moved?.ok === false) return moved
  for (const leave of pending.leaves.filter(({ participationId }) => absent.includes(participationId))) {
    const followed = await follow(keyOf("absence", leave.id), (state) => findAbsence({ ...writing, state }, leave))
    if (!followed.ok) return followed
  }
  for (const answer of pending.returns.filter(({ id }) => returned.includes(id))) {
    if (await followReturn(writing, pending, answer)) done.hasWritten = true
    done.meetingIds.push(...answer.meetingIds)
  }
  const joined =
    added.length > 0 ? await follow("newcomers", (state) => findNewcomers({ ...writing, state }, pending, added)) : null
  return joined?.ok === false ? joined : accept(done)
}
