import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer } from "@/lib/kernel/recent"
import type { MeetingPlan, ScopeItem } from "../schema"
import { kindRules } from "../schema/kinds"
import { draftSlots } from "./group-slots"
import { isSignedUp } from "./sign-ups"
import { hasTime } from "./timed"

/** Meetings that several groups hold at the same time. They conflict and move as one. `id` is that of the first. */
type ParallelGroups = { readonly id: string; readonly title: string; readonly members: readonly MeetingPlan[] }

/** Two meetings at one time may be chance. From this number on, they are a pattern. */
const PATTERN_SIZE = 3

const attendeesOf = ({ scopes }: MeetingPlan): ScopeItem[] => scopes.filter(({ role }) => role === "ATTEND")

/** Each meeting has attendees, and no two have the same. */
function haveOwnAttendees(meetings: readonly MeetingPlan[]): boolean {
  const keys = meetings.map((meeting) =>
    attendeesOf(meeting)
      .map(({ kind, ref, participationId, optionId }) => [kind, ref, participationId, optionId])
      .join(),
  )
  return !keys.includes("") && new Set(keys).size === keys.length
}

/** Meetings of the same sort can be the parts of one discussion. Talks, committees and what people sign up for have no such sort. */
function sortOf(meeting: MeetingPlan): "debate" | "group" | "listed" | null {
  const attendees = attendeesOf(meeting)
  if (kindRules(meeting.kind).order === "debates") return "debate"
  if (attendees.length === 0 || attendees.some(isSignedUp) || kindRules(meeting.kind) !== kindRules("OTHER"))
    return null
  return attendees.some(({ kind }) => kind === "GROUP") ? "group" : "listed"
}

/** The sets of parallel groups among meetings with the same parent and time. */
function setsAmong(siblings: readonly MeetingPlan[], hasHeading: boolean): (readonly MeetingPlan[])[] {
  const arePlain =
    siblings.length >= PATTERN_SIZE && siblings.every(({ note, agenda }) => note === "" && agenda.length === 0)
  if (hasHeading && (arePlain || haveOwnAttendees(siblings))) return [siblings]
  return [...groupedBy(siblings, sortOf)]
    .filter(([sort, members]) => sort !== null && members.length >= (sort === "listed" ? PATTERN_SIZE : 2))
    .filter(([sort, members]) => sort === "debate" || haveOwnAttendees(members))
    .map(([, members]) => members)
}

/** The parallel groups of each meeting that has any, by its id. Stored facts decide who belongs; titles only name the whole. */
export const parallelGroups = oncePer((meetings: readonly MeetingPlan[]): ReadonlyMap<string, ParallelGroups> => {
  const parents = new Set(meetings.map(({ parentId }) => parentId))
  const active = meetings.filter(({ cancelled }) => !cancelled)
  const headings = new Map<string | null, MeetingPlan>(
    active.filter((row) => !hasTime(row)).map((row) => [row.id, row]),
  )
  const leaves = active.filter((meeting) => hasTime(meeting) && !parents.has(meeting.id))
  const found = new Map<string, ParallelGroups>()
  for (const siblings of groupedBy(leaves, ({ parentId, from, to }) => `${parentId} ${from} ${to}`).values()) {
    const heading = headings.get(siblings[0]?.parentId ?? null)
    for (const members of siblings.length > 1 ? setsAmong(siblings, heading !== undefined) : []) {
      const id = members[0]?.id ?? ""
      const title =
        draftSlots(meetings).get(id)?.title ?? heading?.title ?? members.map(({ title }) => title).join(" / ")
      const groups = { id, title, members }
      for (const member of members) found.set(member.id, groups)
    }
  }
  return found
})
