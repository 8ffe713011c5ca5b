import type { ScopeItem } from "../schema"
import { replaceCalls, resolveCall } from "./call-text"
import { mergeCalls, pickCall } from "./item-calls"
import { type ParsedScope, parseScope, type ScopeRoster } from "./scope"
import { sameItem } from "./scope-words"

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
  /** Calls for agenda items that were not read whole. They are among `unknown` too. */
  unreadCalls?: string[]
}

type Attendees = ParsedScope & Pick<MeetingScopes, "unreadCalls">

/** Attendees, with the calls in brackets behind their names. */
function parseAttendees(text: string, roster: ScopeRoster, start: number | null): Attendees {
  const bare = (part: string): string => replaceCalls(part, () => "")
  const parsed: Attendees = parseScope(bare(text), roster)
  replaceCalls(text, (call, written, at) => {
    const name =
      bare(text.slice(0, at))
        .split(/[;；\n,，、]/)
        .at(-1) ?? ""
    const last = parseScope(name, roster).items.at(-1)
    const isCalled = (item: ScopeItem): boolean => last?.kind === "PERSON" && sameItem(item, last)
    if (!parsed.items.some(isCalled) || call.rest !== "" || (call.clock !== null && start === null))
      parsed.unreadCalls = [...(parsed.unreadCalls ?? []), (name + written).trim()]
    parsed.items = parsed.items.map((item) =>
      isCalled(item) ? { ...item, ...mergeCalls(pickCall(item), resolveCall(call, start)) } : item,
    )
    return written
  })
  return parsed
}

/** The items of 参加范围 and 主持 together. `start`: the minute of the day at which the meeting begins. */
export function meetingScopes(
  scopeText: string,
  chairText: string,
  roster: ScopeRoster,
  start: number | null = null,
): MeetingScopes {
  const attend = parseAttendees(scopeText, roster, start)
  const chair = parseScope(chairText, roster, "CHAIR")
  return {
    items: [...attend.items, ...chair.items],
    unknown: [...attend.unknown, ...(attend.unreadCalls ?? [])],
    ...(attend.unreadCalls && { unreadCalls: attend.unreadCalls }),
    ambiguous: [...attend.ambiguous, ...chair.ambiguous],
    away: [...attend.away, ...chair.away],
  }
}
