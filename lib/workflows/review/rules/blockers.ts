import { comesOfPlace, type FindingPlace } from "@/lib/workflows/late-change/rules/problems"
import type { ChangeRecord } from "@/lib/workflows/late-change/schema/record"
import { keyOf, type PendingChange } from "../schema"
import { changedPeople, type PlanPair, partsOfMeeting } from "./compare"

type Blocker = { readonly noun: string; readonly code: string; readonly meetingIds: readonly string[] }

/** The meetings whose own facts, people or seats differ between two plans, or whose chart seats somebody who has changed. */
export function changedMeetings(pair: PlanPair): string[] {
  const changed = new Set(changedPeople(pair))
  const seatsChanged = (id: string): boolean =>
    pair.charts.is.get(id)?.seats.some(({ participationId }) => changed.has(participationId)) ?? false
  return [...new Set([...pair.meetings.was.keys(), ...pair.meetings.is.keys()])].filter(
    (id) => seatsChanged(id) || partsOfMeeting(pair, id).length > 0,
  )
}

/**
 * The problems of the draft that stop a later version: those of the meetings that it changes, except those of a time, room or chart
 * that stays in the draft. Problems of the whole event stop only a version that publishes all of the draft.
 */
export function blockersOf<B extends Blocker>(
  all: readonly B[],
  meetingIds: readonly string[],
  heldKeys: ReadonlySet<string>,
): B[] {
  // Whoever's absence is held back keeps their seat for now.
  const keepsAbsentSeated = [...heldKeys].some((key) => key.startsWith(keyOf("absence")))
  return all.filter((blocker) => {
    if (keepsAbsentSeated && blocker.code === "not_attending") return false
    const { noun, meetingIds: own } = blocker
    if (own.length === 0) return heldKeys.size === 0
    const isOfHeldPlace = comesOfPlace(blocker) && own.some((id) => heldKeys.has(keyOf("place", id)))
    const isOfHeldChart = noun === "seating" && own.every((id) => heldKeys.has(keyOf("seats", id)))
    return own.some((id) => meetingIds.includes(id)) && !isOfHeldPlace && !isOfHeldChart
  })
}

/** Whether a change is something that has happened to the plan, and not only an edit of the draft. */
export const isLate = ({ parts }: PendingChange): boolean =>
  parts.some(({ kind }) => kind === "record" || kind === "absence" || kind === "return")

/** The problems that the meetings of these late changes had before the first of them that touched each. `records`: oldest first. */
export const earlierBlockers = (records: readonly ChangeRecord[]): FindingPlace[] =>
  records.flatMap(({ hadBlockers }, at) => {
    const touched = records.slice(0, at).flatMap(({ meetings }) => meetings.map(({ meetingId }) => meetingId))
    return hadBlockers.filter(({ meetingIds }) => meetingIds.every((id) => !touched.includes(id)))
  })
