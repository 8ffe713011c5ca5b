import type { Assembly } from "@/lib/core/events/rules/assembly"
import { slotOf } from "@/lib/core/meetings/rules/meeting-time"
import { createMeetingInput } from "@/lib/core/meetings/schema"
import { setAgenda } from "@/lib/core/meetings/store/agenda"
import { callForItems } from "@/lib/core/meetings/store/attendees"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { updateMeeting } from "@/lib/core/meetings/store/update"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { plainRooms } from "@/lib/core/venues/queries/rooms"
import { drawUsualHall } from "@/lib/core/venues/store/usual-hall"
import type { Booking, Meeting } from "@/lib/generated/prisma/client"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { canJoinOnline, editJoinDetails } from "@/lib/kernel/joining/details"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { mayDecide } from "@/lib/schedule/bookings/policy"
import { roomFacts } from "@/lib/schedule/bookings/queries/room-facts"
import { checkBookable } from "@/lib/schedule/bookings/rules/check-slot"
import { grantRoom, requestRoom } from "@/lib/schedule/bookings/store/confirmations"
import { loadSettledPlan } from "@/lib/seating/store/adjust"
import { loadFormCalls } from "../queries/calls"
import { type FormAgenda, readFormAgenda } from "../queries/form-agenda"
import { assignsSeats } from "../queries/meeting"
import { chairAmong } from "../rules/chair"
import { ONLINE } from "../rules/online"
import type { MeetingForm } from "../schema"
import type { Invitee } from "../schema/people"
import { writeKeyTasks } from "./key-tasks"
import { dropSeats, seatAfterLeave, seatByRank } from "./seat-by-rank"
import { writePeople } from "./write-people"

export type MeetingToWrite = {
  eventId: string
  zone: string
  assembly: Assembly
  form: MeetingForm
  people: readonly Invitee[]
  kind: string
  /** The meeting that is corrected. */
  before?: Meeting
  /** The booking whose place it takes. */
  booking?: Booking
  /** The meeting whose way of seating is kept. */
  after?: string
  /** Everybody is seated afresh. Only locked seats stay. */
  reseats?: boolean
  now: Date
}

const hasSlot = (row: Meeting | Booking | undefined, roomId: string | null, { from, to }: Interval): boolean =>
  row?.roomId === roomId &&
  Number(row.startsAt) === Number(fromMinutes(from)) &&
  Number(row.endsAt) === Number(fromMinutes(to))

/** The time of the form, if the room may be had then. A time that the meeting or its booking has already is not judged, nor that of a cancelled meeting. */
async function checkedSlot(
  tx: Tx,
  actor: UserActor,
  { form, zone, before, booking, now }: MeetingToWrite,
): Promise<Outcome<Interval>> {
  const typed = slotOf(form, zone)
  if (!typed.ok) return typed
  if (typed.value.from === null || typed.value.to === null) return refuse({ code: "bad_time" })
  const slot = { from: typed.value.from, to: typed.value.to }
  if (form.roomId === "" && !before?.cancelledAt && !canJoinOnline(editJoinDetails(before, form)))
    return refuse({ code: "no_room_or_link" })
  const room = form.roomId === "" ? ONLINE : (await roomFacts([form.roomId], tx)).get(form.roomId)
  if (!room) return refuse({ code: "no_such_room" })
  if (before?.cancelledAt || hasSlot(before ?? booking, form.roomId || null, slot)) return accept(slot)
  const { ownDays, bookAhead } = await officeSettingsOf(tx)
  // A meeting that has begun may still end later than was planned.
  const minute = Math.min(toMinutes(now), before?.startsAt ? toMinutes(before.startsAt) : Infinity)
  return checkBookable(slot, { room, zone, ownDays, bookAhead, now: minute, chief: mayDecide(actor, room.keeperId) })
}

/** Approves the room if the actor may, or else asks for it. */
export async function secureRoom(
  tx: Tx,
  actor: UserActor,
  meeting: { eventId: string; meetingId: string },
  keeperId: string | null,
  now: Date,
): Promise<void> {
  if (mayDecide(actor, keeperId))
    await grantRoom(tx, actor, meeting, { decidedById: actor.id, decidedByName: actor.name, decidedAt: now })
  else await requestRoom(tx, actor, meeting, now)
}

/** The fields of the meeting. Its scope is whole categories, so that whoever joins the list later is expected too. */
async function meetingFields(
  tx: Tx,
  { eventId, assembly, form, people, kind, before, booking }: MeetingToWrite,
  ids: Map<string, string>,
  hasSeats: boolean,
) {
  const chair = chairAmong(people, form.chair, assembly)
  const chairId = chair && ids.get(chair.key)
  const scopeText = { "zh-CN": "全体与会人员", en: "All invitees" }[officeLocale()]
  const isNamedOnce =
    chair && (await tx.participation.count({ where: { eventId, person: { name: chair.name } } })) === 1
  const others = before
    ? await tx.meetingScope.findMany({
        where: { meetingId: before.id, kind: "PERSON", role: { notIn: ["CHAIR", "ATTEND"] } },
      })
    : []
  const { title, day, from, to, endDay, roomId, note } = form
  const { code = "", dress = "" } = before ?? {}
  const { layout = "", equipment = [] } = before ?? booking ?? {}
  const kept = { code, dress, equipment, layout: (before ?? booking)?.roomId === roomId ? layout : "" }
  const named = [...(chairId ? [{ role: "CHAIR", participationId: chairId }] : []), ...others]
  const chairText = isNamedOnce ? chair.name : ""
  return createMeetingInput.parse({
    ...kept,
    eventId,
    title,
    kind,
    day,
    from,
    to,
    endDay,
    roomId: roomId || null,
    ...editJoinDetails(before, form),
    freeSeating: !hasSeats,
    note,
    scopeText,
    chairText,
    people: named,
  })
}

/** `ids`: the participation id of each invitee's key. */
async function writeAgenda(
  tx: Tx,
  actor: UserActor,
  meeting: { eventId: string; meetingId: string },
  { agenda, isAsStored }: FormAgenda,
  ids: ReadonlyMap<string, string>,
): Promise<Outcome<unknown>> {
  if (isAsStored) return accept(null)
  const idsOf = (keys: readonly string[]): string[] => keys.flatMap((key) => ids.get(key) ?? [])
  const items = agenda.map(({ reporterKeys, attendeeKeys, ...item }) => ({
    ...item,
    reporterIds: reporterKeys.length > 0 ? idsOf(reporterKeys) : item.reporterIds,
    attendeeIds: [...new Set([...(item.attendeeIds ?? []), ...idsOf(attendeeKeys)])],
  }))
  const { revision } = await tx.meeting.findUniqueOrThrow({ where: { id: meeting.meetingId } })
  return setAgenda(actor, { ...meeting, revision, items })
}

/**
 * Writes all that the form says into the event of a small meeting, in the caller's ledgerTransaction: people, the meeting with its
 * room and agenda, seats and key tasks. Returns the id of the meeting.
 */
export async function writeMeeting(tx: Tx, actor: UserActor, wanted: MeetingToWrite): Promise<Outcome<string>> {
  const { eventId, form, before, booking, now } = wanted
  const slot = await checkedSlot(tx, actor, wanted)
  if (!slot.ok) return slot
  const room = (await plainRooms(tx)).find(({ id }) => id === form.roomId)
  const hasSeats = room !== undefined && (form.assignsSeats ?? (!before || (await assignsSeats(tx, before))))
  const typed = await readFormAgenda(tx, actor, form, wanted.people, before?.id)
  if (typed.fault) return refuse(typed.fault)
  const { calls, fault } = await loadFormCalls(tx, form, typed, {
    meetingId: before?.id,
    slot: slot.value,
    zone: wanted.zone,
  })
  if (fault) return refuse(fault)
  if (hasSeats) await drawUsualHall(tx, actor, room)
  else if (before) await dropSeats(tx, eventId, before.id)
  const chairOf = async () =>
    (await tx.meetingScope.findFirst({ where: { meeting: { eventId }, role: "CHAIR" } }))?.participationId
  const settled = before && !wanted.reseats ? await loadSettledPlan(tx, eventId, before.id) : null
  const absentBefore = before ? await absentIds(tx, eventId) : []
  const chairBefore = await chairOf()
  const listed = await writePeople(tx, actor, eventId, typed.people, form)
  if (!listed.ok) return listed
  const fields = await meetingFields(tx, wanted, listed.value.ids, hasSeats)
  const saved = before
    ? await updateMeeting(actor, { ...fields, meetingId: before.id, revision: before.revision })
    : await createMeeting(actor, fields)
  if (!saved.ok) return saved
  const meetingId = before?.id ?? (await tx.meeting.findFirstOrThrow({ where: { eventId } })).id
  const agenda = await writeAgenda(tx, actor, { eventId, meetingId }, typed, listed.value.ids)
  if (!agenda.ok) return agenda
  if (calls.size > 0) {
    const byId = new Map(Array.from(calls, ([key, call]) => [listed.value.ids.get(key) ?? "", call]))
    const called = await callForItems(actor, { eventId, meetingId }, byId)
    if (!called.ok) return called
  }
  if (room?.needsApproval && !hasSlot(before, room.id, slot.value)) {
    const wasGranted = booking?.status === "CONFIRMED" && hasSlot(booking, room.id, slot.value)
    const decided = wasGranted && pick(booking, ["decidedById", "decidedByName", "decidedAt"])
    if (decided) await grantRoom(tx, actor, { eventId, meetingId }, decided)
    else await secureRoom(tx, actor, { eventId, meetingId }, room.keeperId ?? null, now)
  }
  if (hasSeats) {
    const seatsStay =
      !wanted.reseats &&
      before?.roomId === room.id &&
      (await assignsSeats(tx, before)) &&
      !listed.value.changed &&
      chairBefore === (await chairOf()) &&
      isSame(absentBefore, await absentIds(tx, eventId))
    const seated = seatsStay
      ? await seatAfterLeave(tx, actor, { eventId, meetingId })
      : await seatByRank(tx, actor, { eventId, meetingId, roomId: room.id, after: wanted.after, settled })
    if (!seated.ok) return seated
  }
  const { owners, answers } = form
  const tasks = await writeKeyTasks(tx, actor, {
    eventId,
    meetingId,
    from: slot.value.from,
    owners,
    answers,
    hasSeats,
    now,
  })
  return tasks.ok ? accept(meetingId) : tasks
}

/** Who is on leave from the meeting. Another time may change that, and with it the seats. */
export async function absentIds(tx: Tx, eventId: string): Promise<string[]> {
  const presence = await presenceOf(eventId, tx)
  if (presence.size === 0) return []
  const { id: meetingId, startsAt } = await tx.meeting.findFirstOrThrow({ where: { eventId } })
  return absentOf(presence.keys(), presence, { meetingId, startsAt }).map(({ participationId }) => participationId)
}
