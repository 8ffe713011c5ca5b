import type { Said } from "./at-meeting"
import { WHOLE_EVENT } from "./scope"

/** When a meeting is over: at its close, or else at its planned end. */
export type MeetingEnd = { readonly meetingId: string; readonly overAt: Date }

/** Limits an entry to the time from `since` and before `until`. A meeting that is under way follows the change. */
export function limitedToTime(entry: Said, since: Date | null, until: Date | null, ends: readonly MeetingEnd[]): Said {
  const overBy = (at: Date): string[] => ends.filter(({ overAt }) => overAt <= at).map(({ meetingId }) => meetingId)
  return {
    ...entry,
    ...(since && { since, notAt: overBy(since) }),
    ...(until && { until, onlyAt: overBy(until) }),
  }
}

/** An entry that excludes somebody at all times. Its answer is one that changes nothing. */
export const exclusionOf = (participationId: string, exclusion: Said["exclusion"]): Said => ({
  participationId,
  exclusion,
  scope: WHOLE_EVENT,
  answer: "ATTEND",
  decision: null,
  saidAt: new Date(0),
  reason: "",
  substituteName: "",
  substitutePost: "",
  substituteId: null,
})

export type DatedPlace = { readonly id: string; readonly listedFrom: Date | null; readonly listedUntil: Date | null }

/** The times before and after a place on a list. */
export function outsideListing({ id, listedFrom, listedUntil }: DatedPlace, ends: readonly MeetingEnd[]): Said[] {
  const unlisted = exclusionOf(id, "unlisted")
  return [
    ...(listedFrom ? [limitedToTime(unlisted, null, listedFrom, ends)] : []),
    ...(listedUntil ? [limitedToTime(unlisted, listedUntil, null, ends)] : []),
  ]
}
