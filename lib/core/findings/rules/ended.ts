import type { ClosedPart, NowPart } from "./details"

/** `endedIds`: the meetings that need no more preparation. Without it, as in the check of a file, these are the closed ones. */
export type EndedPart = ClosedPart & { readonly endedIds?: readonly string[] }

type Timed = { readonly plan: { readonly meetings: readonly { readonly id: string; readonly to: number | null }[] } }

/** The meetings that are closed or past their end, whether or not anybody remembered to close them. */
export function endedMeetingIds({ closedIds = [], plan, now }: ClosedPart & NowPart & Timed): string[] {
  return [...closedIds, ...plan.meetings.filter(({ to }) => to !== null && to <= now).map(({ id }) => id)]
}
