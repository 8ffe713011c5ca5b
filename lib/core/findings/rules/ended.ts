import type { ClosedPart, NowPart } from "./details"

export type EndedPart = ClosedPart &
  Partial<NowPart> & {
    readonly plan?: { readonly meetings?: readonly { readonly id: string; readonly to: number | null }[] }
  }

/** The meetings that are closed or past their end, whether or not anybody remembered to close them. */
export function endedMeetingIds({ closedIds = [], plan, now = -Infinity }: EndedPart): string[] {
  const past = plan?.meetings?.filter(({ to }) => to !== null && to <= now) ?? []
  return [...closedIds, ...past.map(({ id }) => id)]
}
