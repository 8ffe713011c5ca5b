import type { Finding } from "@/lib/core/findings/schema"
import { groupedBy } from "@/lib/kernel/grouped"

/** The desk's own part among the answers: what is wrong after a change and was not before. */
export const PROBLEMS = "late-change.problems"

export type FindingPlace = { readonly code: string; readonly meetingIds: readonly string[] }

export const placeOfFinding = ({ code, meetingIds }: FindingPlace): string =>
  `${code} ${[...meetingIds].sort().join(" ")}`

/** The findings that a change adds. They are counted by kind and meetings, because their keys change with a meeting's time. */
export function arisen<F extends Finding>(before: readonly FindingPlace[], after: readonly F[]): F[] {
  const known = groupedBy(before, placeOfFinding)
  return [...groupedBy(after, placeOfFinding)].flatMap(([place, found]) => found.slice(known.get(place)?.length ?? 0))
}

/** Those of these findings that concern any of the meetings, as a record keeps them. */
export const blockersAt = (
  findings: readonly FindingPlace[],
  meetings: readonly { readonly meetingId: string }[],
): { code: string; meetingIds: string[] }[] =>
  findings
    .filter(({ meetingIds }) => meetings.some(({ meetingId }) => meetingIds.includes(meetingId)))
    .map(({ code, meetingIds }) => ({ code, meetingIds: [...meetingIds] }))

/** Whether a finding depends on the time or room of its meetings, so that it does not hold while these are only in the draft. */
export const comesOfPlace = ({ noun, code }: Pick<Finding, "noun" | "code">): boolean =>
  noun === "occupancy" || code === "other_hall"
