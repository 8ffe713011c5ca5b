import type { MeetingPlan } from "../schema"

/**
 * True for a timed session without assigned attendees, in a kind of event that has open sessions. It may have a chair, speakers
 * and staff. Attendees that were typed but match nobody do not open it.
 */
export const isOpenSession = (
  { from, scopeText, scopes }: Pick<MeetingPlan, "from" | "scopeText" | "scopes">,
  { hasOpenSessions }: { readonly hasOpenSessions: boolean },
): boolean => hasOpenSessions && from !== null && scopeText === "" && scopes.every(({ role }) => role !== "ATTEND")
