import { pickJoinDetails } from "@/lib/kernel/joining/details"
import type { MeetingPlan } from "../schema"
import type { MeetingChange, MeetingState } from "../schema/step"
import { pickCall, pickItem } from "./item-calls"

/** A meeting as it is kept for undo. */
export const stateOf = (meeting: MeetingPlan): MeetingState => ({
  parentId: meeting.parentId,
  code: meeting.code,
  title: meeting.title,
  kind: meeting.kind,
  from: meeting.from,
  to: meeting.to,
  roomId: meeting.roomId,
  layout: meeting.layout,
  scopes: meeting.scopes.map(({ role, kind, ref, participationId, optional, moderator, optionId, ...call }) => ({
    role,
    kind,
    ref,
    participationId,
    ...(optional ? { optional } : {}),
    ...(moderator ? { moderator } : {}),
    ...(optionId ? { optionId } : {}),
    ...pickCall(call),
  })),
  scopeText: meeting.scopeText,
  chairText: meeting.chairText,
  note: meeting.note,
  dress: meeting.dress,
  position: meeting.position,
  cancelled: meeting.cancelled,
  agenda: meeting.agenda.map(pickItem),
  minutes: meeting.minutes ?? null,
  equipment: [...(meeting.equipment ?? [])],
  allowedDays: [...(meeting.allowedDays ?? [])],
  waitsFor: (meeting.waitsFor ?? []).map(({ meetingId, minutes, days }) => ({ meetingId, minutes, days })),
  pinned: meeting.pinned ?? false,
  externalId: meeting.externalId ?? "",
  otherRoomIds: [...(meeting.otherRoomIds ?? [])],
  description: meeting.description ?? "",
  track: meeting.track ?? "",
  ...pickJoinDetails(meeting),
  freeSeating: meeting.freeSeating ?? false,
  opensEvent: meeting.opensEvent ?? false,
})

type Field = keyof MeetingState
const same = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b)

/** What differs between two lists of meetings. Meetings that are the same object in both cost nothing. */
export function changesBetween(before: readonly MeetingPlan[], after: readonly MeetingPlan[]): MeetingChange[] {
  const was = new Map(before.map((meeting) => [meeting.id, meeting]))
  const is = new Map(after.map((meeting) => [meeting.id, meeting]))
  const changes: MeetingChange[] = []
  for (const meeting of after) {
    const old = was.get(meeting.id)
    if (old === meeting) continue
    const from = old && stateOf(old)
    const to = stateOf(meeting)
    if (!from) {
      changes.push({ id: meeting.id, title: meeting.title, before: null, after: to })
      continue
    }
    const fields = (Object.keys(to) as Field[]).filter((field) => !same(from[field], to[field]))
    if (fields.length === 0) continue
    const pick = (state: MeetingState) => Object.fromEntries(fields.map((field) => [field, state[field]]))
    changes.push({ id: meeting.id, title: meeting.title, before: pick(from), after: pick(to) })
  }
  for (const meeting of before)
    if (!is.has(meeting.id))
      changes.push({ id: meeting.id, title: meeting.title, before: stateOf(meeting), after: null })
  return changes
}

/** The change that takes this one back. */
export const turned = ({ before, after, ...change }: MeetingChange): MeetingChange => ({
  ...change,
  before: after,
  after: before,
})

/** True when the meeting is still as the change found it. */
export function isAsBefore(meeting: MeetingPlan | undefined, { before }: MeetingChange): boolean {
  if (!before || !meeting) return before === null && meeting === undefined
  const now = stateOf(meeting)
  return (Object.keys(before) as Field[]).every((field) => same(now[field], before[field]))
}

/** Where and when a meeting is belongs together: whoever changes one of these has changed the place. */
const PLACE: readonly string[] = ["from", "to", "roomId", "otherRoomIds", "cancelled", "minutes"]

/** What a change touches: the meeting, and which part of it. */
export const touchedBy = ({ id, before, after }: MeetingChange): string[] =>
  before && after
    ? [id, ...new Set(Object.keys(after).map((field) => `${id}.${PLACE.includes(field) ? "place" : field}`))]
    : [id]
