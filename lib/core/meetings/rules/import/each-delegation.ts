import type { ScopeItem } from "../../schema"
import type { ScopeRoster } from "../scope"
import type { Tell } from "./row-reader"

/** 各代表团会议室, 各团驻地. */
const OWN_ROOMS = /^各(?:代表)?团/u
/** 代表团会议, 各代表团审议报告, 分团讨论, 代表团第一次会议. */
const OWN_MEETING = /^(?:各?代表团|各团|分团)(?=(?:第.{1,3}次)?(?:全体)?(?:会议|审议|讨论|酝酿))/u

const isAllDeputies = ({ kind, ref }: ScopeItem): boolean => kind === "CATEGORY" && ref === "DEPUTY"

/**
 * The delegations that each have a meeting of their own by this row. None where it is one meeting. `place`: what stands for the room, if
 * that is none of the office's; "" where it is left open.
 */
export function delegationsOfRow(
  title: string,
  place: string,
  scopes: readonly ScopeItem[],
  { groups }: ScopeRoster,
  tell: Tell,
): string[] {
  const attending = scopes.filter(({ role }) => role === "ATTEND")
  const hasOwnRooms = OWN_ROOMS.test(place)
  const isForAll = attending.some(isAllDeputies) || (hasOwnRooms && attending.length === 0)
  if (!isForAll || !(hasOwnRooms || (place === "" && OWN_MEETING.test(title)))) return []
  const names = groups.filter(({ kind }) => kind === "DELEGATION").map(({ name }) => name)
  if (names.length === 0) tell("delegations_missing", "scope", {}, "warning")
  else if (!attending.every(isAllDeputies)) tell("delegations_only", "scope", {}, "warning")
  return names
}

/** 代表团会议 → 城关镇代表团会议. */
export const titleOfDelegation = (title: string, name: string): string =>
  OWN_MEETING.test(title) ? name + title.replace(OWN_MEETING, "") : `${title}（${name}）`
