import { addSpeakers } from "@/lib/core/people/store/speakers"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import type { JoinDetails } from "@/lib/kernel/joining/details"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { minuteOfDay } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { rewriteCalls } from "../rules/call-text"
import { scopesOfForm } from "../rules/form-scopes"
import { callsIn, checkCall } from "../rules/item-calls"
import { joiningAndTexts } from "../rules/joining-texts"
import { meetingScopes } from "../rules/meeting-scopes"
import { slotOf } from "../rules/meeting-time"
import { proposeFreeSeating, proposeOpensEvent } from "../rules/propose"
import { roomIdsOf } from "../rules/rooms"
import { makesRing } from "../rules/tree"
import { waitsInRing } from "../rules/waits"
import type { MeetingFields, MeetingRefusal, ScopeItem, WaitsFor } from "../schema"
import type { OpenedMeetings } from "./open"

export const asDate = (minutes: number | null): Date | null => (minutes === null ? null : fromMinutes(minutes))

export const scopeRows = (items: readonly ScopeItem[]) => items.map((item, position) => ({ ...item, position }))

/** The checked fields of a form: columns of the row, scope items, minutes. */
export type Checked = {
  data: JoinDetails & {
    code: string
    title: string
    kind: string
    parentId: string | null
    startsAt: Date | null
    endsAt: Date | null
    roomId: string | null
    otherRoomIds: string[]
    layout: string
    description: string
    track: string
    freeSeating: boolean
    opensEvent: boolean
    scopeText: string
    chairText: string
    note: string
    dress: string
    minutes: number | null
    equipment: string[]
    allowedDays: string[]
    waitsFor: WaitsFor[]
    pinned: boolean
  }
  from: number | null
  to: number | null
  items: ScopeItem[]
}

/**
 * Checks the fields against the event: unique code, existing parent and room, no cycle, valid time, people of this
 * event.
 */
export async function checkFields(
  opened: OpenedMeetings,
  fields: MeetingFields,
  ownId: string | null,
): Promise<Outcome<Checked, MeetingRefusal>> {
  const { day, from: _from, to: _to, endDay: _endDay, people, ...texts } = fields
  const slot = slotOf({ ...fields, day }, opened.event.zone)
  if (!slot.ok) return slot
  const same = fields.code === "" ? undefined : opened.meetings.find((m) => m.code === fields.code && m.id !== ownId)
  if (same) return refuse({ code: "code_taken", meetingCode: same.code, title: same.title })
  if (fields.parentId !== null && !opened.find(fields.parentId)) return refuse({ code: "no_such_parent" })
  if (ownId !== null && makesRing(opened.meetings, ownId, fields.parentId)) return refuse({ code: "meeting_ring" })
  for (const { meetingId } of fields.waitsFor) {
    if (!opened.find(meetingId)) return refuse({ code: "no_such_meeting" })
    if (meetingId === ownId) return refuse({ code: "meeting_waits_ring" })
  }
  if (ownId !== null && waitsInRing(opened.meetings, ownId, fields.waitsFor))
    return refuse({ code: "meeting_waits_ring" })
  const before = (ownId !== null && opened.find(ownId)) || null
  const roomIds = roomIdsOf({ roomId: fields.roomId, otherRoomIds: fields.otherRoomIds ?? before?.otherRoomIds })
  for (const roomId of roomIds) if ((await opened.roomName(roomId)) === null) return refuse({ code: "no_such_room" })
  const roster = await opened.roster()
  const known = new Set(roster.participants.map(({ id }) => id))
  if (people.some(({ participationId }) => !known.has(participationId))) return refuse({ code: "no_such_person" })
  const { from, to } = slot.value
  const start = from === null ? null : minuteOfDay(fromMinutes(from), opened.event.zone)
  const items = scopesOfForm(fields, before, roster, start)
  if (fields.scopeText !== before?.scopeText) {
    const [unread] = meetingScopes(fields.scopeText, "", roster, start).unreadCalls ?? []
    if (unread) return refuse({ code: "call_unread", name: unread })
    for (const [id, call] of callsIn(items)) {
      const name = roster.participants.find((person) => person.id === id)?.name ?? ""
      const fault = checkCall(call, name, before?.agenda.length ?? 0, (to ?? Infinity) - (from ?? 0))
      if (fault) return refuse(fault)
    }
  }
  const data = {
    code: texts.code,
    title: texts.title,
    kind: texts.kind,
    parentId: texts.parentId,
    startsAt: asDate(from),
    endsAt: asDate(to),
    roomId: texts.roomId,
    otherRoomIds: roomIds.slice(1),
    ...joiningAndTexts(before, texts),
    layout: texts.layout,
    track: texts.track ?? before?.track ?? "",
    freeSeating: texts.freeSeating ?? before?.freeSeating ?? proposeFreeSeating({ ...texts, from, to }),
    opensEvent: texts.opensEvent ?? before?.opensEvent ?? proposeOpensEvent(texts),
    scopeText: rewriteCalls(texts.scopeText),
    chairText: texts.chairText,
    dress: texts.dress,
    minutes: texts.minutes,
    equipment: [...new Set(texts.equipment)],
    allowedDays: [...new Set(texts.allowedDays)].sort(),
    waitsFor: texts.waitsFor,
    pinned: texts.pinned,
  }
  return accept({ data, from, to, items })
}

/** Lists the form's new speakers and moderators, and returns its fields with them among the people. */
export async function withNewPeople(
  tx: Tx,
  actor: Actor,
  opened: OpenedMeetings,
  fields: MeetingFields,
): Promise<MeetingFields> {
  const { newPeople = [] } = fields
  if (newPeople.length === 0) return fields
  const ids = await addSpeakers(tx, actor, opened.event, newPeople, !fields.newPeopleAttend)
  opened.wrotePeople()
  const added = newPeople.map(({ billing }, at) => ({
    participationId: ids[at] ?? "",
    ...(billing === "SPEAKER" ? { role: "SPEAK" as const } : { role: "CHAIR" as const, moderator: true }),
  }))
  return { ...fields, people: [...fields.people, ...added] }
}
