import type { ScopeItem } from "../schema"
import { parseScope, type ScopeRoster } from "./scope"

export type MeetingScopes = {
  items: ScopeItem[]
  /**
   * Words of 参加范围 that match nobody on the roster. Words for the chair are not reported, because the chair may be
   * just a title.
   */
  unknown: string[]
  ambiguous: { name: string; candidates: string[] }[]
  /** People marked as away, who are not among the items. */
  away: string[]
}

/** The items of 参加范围 and 主持 together. */
export function meetingScopes(scopeText: string, chairText: string, roster: ScopeRoster): MeetingScopes {
  const attend = parseScope(scopeText, roster, "ATTEND")
  const chair = parseScope(chairText, roster, "CHAIR")
  return {
    items: [...attend.items, ...chair.items],
    unknown: attend.unknown,
    ambiguous: [...attend.ambiguous, ...chair.ambiguous],
    away: [...attend.away, ...chair.away],
  }
}
