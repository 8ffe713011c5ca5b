import type { Part, PendingChange } from "../schema"
import { holdingBack, releasing } from "./needs"

/** What decides whether a change begins ticked in the review. */
export type Offered = Pick<PendingChange, "key" | "needs"> & {
  readonly meetingIds: readonly string[]
  /** Those who come back with it. */
  readonly returningIds: readonly string[]
  /** Its late changes. */
  readonly changeIds: readonly string[]
  /** It is an answer, which already counts. */
  readonly isAnswer: boolean
  /** It adds, moves or cancels a meeting. */
  readonly isMove: boolean
  /** On a guest list, it adds somebody who reads the published schedule already, or gives a place another name. Both count without a version. */
  readonly isOnLiveList?: boolean
  /** An earlier review has held it back. Answers count already, so they are offered again. */
  readonly wasHeld: boolean
  /** The version that waits for its check has some of it. */
  readonly isSubmitted: boolean
}

const OF_MEETING: readonly Part["kind"][] = ["place", "words", "roles", "audience", "seats"]

export const isAnswer = ({ kind }: Part): boolean => kind === "absence" || kind === "return"

/** A change that has been neither held back nor submitted. */
export function offerOf({ key, needs, parts }: PendingChange): Offered {
  const idsOf = (kinds: readonly Part["kind"][]): string[] => [
    ...new Set(parts.filter(({ kind }) => kinds.includes(kind)).map(({ id }) => id)),
  ]
  return {
    key,
    needs,
    meetingIds: idsOf(OF_MEETING),
    returningIds: idsOf(["return"]),
    changeIds: idsOf(["record"]),
    isAnswer: parts.some(isAnswer),
    isMove: idsOf(["place"]).length > 0,
    wasHeld: false,
    isSubmitted: false,
  }
}

/**
 * The keys of the changes that a review begins with held back. `only`: the meeting, person or late change for which the user
 * comes; all else is then held back, unless it is submitted. A late change or an absence takes the other late changes and answers along.
 */
export function heldAtFirst(changes: readonly Offered[], only?: string): string[] {
  const keysOf = (some: readonly Offered[]): string[] => some.map(({ key }) => key)
  if (!only) return holdingBack(changes, keysOf(changes.filter(({ isSubmitted, wasHeld }) => wasHeld && !isSubmitted)))
  const isForPlan = changes.some(({ meetingIds, returningIds }) => [...meetingIds, ...returningIds].includes(only))
  const goesAlong = (change: Offered): boolean =>
    isForPlan ? change.returningIds.includes(only) : (change.isAnswer && !change.isMove) || change.changeIds.length > 0
  const isWanted = (change: Offered): boolean =>
    change.isSubmitted ||
    [...change.meetingIds, ...change.changeIds].includes(only) ||
    (!change.wasHeld && (goesAlong(change) || (change.isOnLiveList === true && !change.isMove)))
  // A late change that needs an edit of the draft waits until the user ticks that.
  return isForPlan
    ? releasing(changes, keysOf(changes), keysOf(changes.filter(isWanted)))
    : holdingBack(changes, keysOf(changes.filter((change) => !isWanted(change))))
}
