import type { z } from "zod"
import { writeAudit, writeAudits } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import type { Writing } from "@/lib/core/contracts/change"
import { eventFor } from "@/lib/core/events/queries/access"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { newId } from "@/lib/platform/new-id"
import { mayOpenDesk } from "../policy"
import { holderIdsOf, loadDraftMeetings, loadHelperIds } from "../queries/rota"
import { isLive, openPlaces } from "../rules/conflicts"
import { isRoomOf } from "../rules/follow"
import { readHours, splitHours } from "../rules/hours"
import { shiftColumns } from "../rules/stored"
import {
  POST_ROLE,
  ROTA_LIMITS,
  type RotaShift,
  type rotaInput,
  type SaveRotaShiftInput,
  type shiftInput,
  type signUpSettingInput,
} from "../schema"
import { offerOpenShifts } from "./sign-up"
import { changeRota, planRota, type RotaChange, shiftRecord } from "./write"

const audited = (shift: RotaShift): Record<string, string | number | boolean> => ({
  post: shift.post,
  place: shift.place,
  instructions: shift.instructions,
  needed: shift.needed,
  opensDesk: shift.opensDesk,
  startsAt: fromMinutes(shift.from).toISOString(),
  endsAt: fromMinutes(shift.to).toISOString(),
})

type Form = Omit<RotaShift, "id" | "holders" | "revision">

/** The form shows the draft, so its hours go with the draft's hours of the meeting. */
async function readForm({ tx, event }: Writing, input: SaveRotaShiftInput): Promise<Outcome<Form>> {
  const hours = readHours(input, event.zone)
  if (!hours.ok) return hours
  const plans = input.meetingId ? await meetingPlansOf(event.id, tx, input.meetingId) : []
  const meeting = (await loadDraftMeetings(tx, plans)).get(input.meetingId ?? "")
  if (input.meetingId && !meeting) return refuse({ code: "no_such_meeting" })
  const inMeetingRoom = meeting !== undefined && (input.place === "" || isRoomOf(input.place, meeting))
  return accept({
    ...pick(input, ["post", "instructions", "needed", "opensDesk"]),
    ...hours.value,
    meeting: meeting ? pick(meeting, ["id", "from", "to"]) : null,
    place: inMeetingRoom ? meeting.room : input.place,
    inMeetingRoom,
    cancelled: meeting?.cancelled ?? false,
  })
}

const checkLength = (parts: readonly Interval[]): Outcome<null> =>
  parts.some(({ from, to }) => to - from > ROTA_LIMITS.hours * 60)
    ? refuse({ code: "shift_too_long", most: ROTA_LIMITS.hours })
    : accept(null)

type Saved = { readonly ids: string[] }

async function addShifts({ tx, actor, event }: Writing, form: Form, parts: Interval[]): Promise<Outcome<Saved>> {
  const shifts = parts.map((hours): RotaShift => ({ ...form, ...hours, id: newId(), holders: [], revision: 0 }))
  await tx.dutyShift.createMany({
    data: shifts.map((shift) => ({ ...shiftColumns(shift), eventId: event.id, role: POST_ROLE, plannedAs: "" })),
  })
  await writeAudits(
    tx,
    actor,
    shifts.map((shift) => ({ ...shiftRecord(event.id, "shift.create", shift), after: audited(shift) })),
  )
  return accept({ ids: shifts.map(({ id }) => id) })
}

/** Adds a shift, or several in a row, or changes one. Refusals: shift_hours_wrong, shift_too_long, shift_has_more_holders, no_such_shift. */
export const saveShift = (actor: Actor, input: SaveRotaShiftInput, now: Date): Promise<Outcome<RotaChange<Saved>>> =>
  planRota(actor, input.eventId, now, async (writing, { shifts }) => {
    const { tx, event } = writing
    const form = await readForm(writing, input)
    if (!form.ok) return form
    const isOpenAlready = shifts.some(({ id, opensDesk }) => id === input.shiftId && opensDesk)
    const access = input.opensDesk && !isOpenAlready ? await eventFor(actor, event.id, tx) : null
    if (access && !(hasGuestList(event) && mayOpenDesk(actor, access.membership)))
      return refuse({ code: "not_allowed" })
    const parts = splitHours(form.value, input.shiftId ? null : input.splitMinutes)
    const fits = checkLength(parts)
    if (!fits.ok) return fits
    if (!input.shiftId)
      return shifts.length + parts.length > ROTA_LIMITS.shifts
        ? refuse({ code: "too_many_records", most: ROTA_LIMITS.shifts })
        : addShifts(writing, form.value, parts)
    const was = shifts.find(({ id }) => id === input.shiftId)
    if (!was) return refuse({ code: "no_such_shift" })
    if (await isOutdated(tx, { id: was.id }, was.revision, input.revision)) return refuse({ code: "changed_meanwhile" })
    if (was.holders.length > input.needed) return refuse({ code: "shift_has_more_holders", count: was.holders.length })
    const is = { ...was, ...form.value }
    await tx.dutyShift.update({ where: { id: is.id }, data: { ...shiftColumns(is), revision: { increment: 1 } } })
    await writeAudit(tx, actor, {
      ...shiftRecord(event.id, "shift.update", is),
      before: audited(was),
      after: audited(is),
    })
    return accept({ ids: [is.id] })
  })

/** Adds a line to a shift's instructions, and tells its holders. The event is locked, and callers check permissions. */
export const addInstructionIn = (writing: Writing, shiftId: string, line: string): Promise<Outcome<object>> =>
  changeRota(writing, async ({ shifts }) => {
    const { tx, actor, event } = writing
    const was = shifts.find(({ id }) => id === shiftId)
    if (!was) return refuse({ code: "no_such_shift" })
    const instructions = `${was.instructions}\n${line}`.trim()
    if (instructions.length > ROTA_LIMITS.instructions)
      return refuse({ code: "instructions_too_long", most: ROTA_LIMITS.instructions })
    await tx.dutyShift.update({ where: { id: shiftId }, data: { instructions, revision: { increment: 1 } } })
    await writeAudit(tx, actor, {
      ...shiftRecord(event.id, "shift.update", was),
      before: audited(was),
      after: audited({ ...was, instructions }),
    })
    return accept({})
  })

/** Deletes a shift, and tells its holders. */
export const deleteShift = (
  actor: Actor,
  { eventId, shiftId }: z.output<typeof shiftInput>,
  now: Date,
): Promise<Outcome<RotaChange<object>>> =>
  planRota(actor, eventId, now, async ({ tx }, { shifts }) => {
    const shift = shifts.find(({ id }) => id === shiftId)
    if (!shift) return refuse({ code: "no_such_shift" })
    await tx.dutyShift.delete({ where: { id: shiftId } })
    await writeAudit(tx, actor, { ...shiftRecord(eventId, "shift.delete", shift), before: audited(shift) })
    return accept({})
  })

/** Helpers who have no shift yet would otherwise get no link on which to choose one. */
async function inviteOtherHelpers(writing: Writing, shifts: readonly RotaShift[]): Promise<void> {
  const live = shifts.filter((shift) => isLive(shift, toMinutes(writing.now)))
  const holderIds = holderIdsOf(live)
  const ids = (await loadHelperIds(writing.event.id, writing.tx)).filter((id) => !holderIds.includes(id))
  if (live.some((shift) => openPlaces(shift) > 0)) await offerOpenShifts(writing, ids)
}

/** Sends everybody their shifts. From then on each change is told as it is made. Refuses rota_empty. */
export const sendRota = (
  actor: Actor,
  { eventId }: z.output<typeof rotaInput>,
  now: Date,
): Promise<Outcome<RotaChange<object>>> =>
  planRota(actor, eventId, now, async (writing, { shifts, isSent, allowsSignUp }) => {
    const { tx, event } = writing
    if (isSent) return accept({})
    if (shifts.length === 0) return refuse({ code: "rota_empty" })
    await tx.rota.upsert({ where: { eventId }, create: { eventId, sentAt: now }, update: { sentAt: now } })
    await writeAudit(tx, actor, {
      eventId,
      action: "shift.send",
      subject: { kind: "event", id: eventId, title: event.title },
    })
    if (allowsSignUp) await inviteOtherHelpers(writing, shifts)
    return accept({})
  })

/** Lets helpers take and give back shifts on their links, or ends that. */
export const allowSignUp = (
  actor: Actor,
  { eventId, allowsSignUp }: z.output<typeof signUpSettingInput>,
  now: Date,
): Promise<Outcome<RotaChange<object>>> =>
  planRota(actor, eventId, now, async (writing, rota) => {
    const { tx, event } = writing
    if (rota.allowsSignUp === allowsSignUp) return accept({})
    await tx.rota.upsert({ where: { eventId }, create: { eventId, allowsSignUp }, update: { allowsSignUp } })
    const subject = { kind: "event", id: eventId, title: event.title }
    await writeAudit(tx, actor, {
      eventId,
      action: allowsSignUp ? "shift.open_sign_up" : "shift.close_sign_up",
      subject,
    })
    if (allowsSignUp && rota.isSent) await offerOpenShifts(writing, await loadHelperIds(eventId, tx))
    return accept({})
  })
