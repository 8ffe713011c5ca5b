import { z } from "zod"
import type { FormName } from "@/components/session/itinerary/post-form"
import { acknowledgeVersion, type LinkedDelegate } from "@/lib/core/accounts/store/delegates"
import { sendApologies } from "@/lib/core/guest-list/store/apologies"
import { askLeave, withdrawLeave } from "@/lib/core/leave/store/request"
import { answerNotice } from "@/lib/core/notices/store/answer"
import { putNewsAway } from "@/lib/core/notices/store/by-hand"
import { markPublishedRead } from "@/lib/core/notices/store/read"
import { type AnswerFields, SUBSTITUTE_FIELDS } from "@/lib/core/presence/schema"
import { selfCheckInInput } from "@/lib/day/attendance/schema/inputs"
import { checkInSelf } from "@/lib/day/attendance/store/self"
import { noteInput } from "@/lib/day/materials/schema/inputs"
import { saveNote } from "@/lib/day/materials/store/notes"
import { accept } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { delegateForm } from "@/lib/platform/delegate-form"
import { confirmShiftsInput } from "@/lib/session/shifts/schema"
import { confirmShifts } from "@/lib/session/shifts/store/sign-up"
import { acceptAllInput, finishTaskInput } from "@/lib/session/tasks/schema"
import { acceptOwnTasks, finishTask, takeBackFinish } from "@/lib/session/tasks/store/work"
import { acceptSeries, acknowledgeDates } from "@/lib/workflows/personal-page/store/series"
import { acknowledgeInput, answerInput, leaveInput, withdrawLeaveInput } from "./inputs"
import { BULLETIN_FORMS, channelsForm, DAY_FORMS, OWNER_FORMS, UNIT_FORMS } from "./work-forms"

const seen = (version: number): number | null => (version === 0 ? null : version)

/** Whoever asks for leave and says anything of a substitute asks for that substitute. */
function withSubstitute(fields: AnswerFields): AnswerFields {
  const isNamed = SUBSTITUTE_FIELDS.some((name) => fields[name])
  return fields.answer === "LEAVE" && isNamed ? { ...fields, answer: "SUBSTITUTE" } : fields
}

const acknowledge = delegateForm(
  "delegate.acknowledge",
  acknowledgeInput,
  async (delegate: LinkedDelegate, { version, dates }) => {
    await putNewsAway(delegate.participationId)
    await acknowledgeDates(delegate, new Map(dates), clock.now())
    if (version === 0) return accept("seen")
    await acknowledgeVersion(delegate, version)
    await markPublishedRead(delegate, version, clock.now())
    return accept("seen")
  },
)

const answer = delegateForm("delegate.answer", answerInput, async (delegate: LinkedDelegate, input) => {
  const { recipientId, version, series, ...fields } = input
  const outcome =
    series && fields.answer === "ATTEND"
      ? await acceptSeries(delegate, recipientId, seen(version), clock.now())
      : await answerNotice(delegate, recipientId, seen(version), withSubstitute(fields), clock.now())
  return outcome.ok ? accept("answered") : outcome
})

const leave = delegateForm("delegate.leave", leaveInput, async (delegate, input) => {
  const { version, scope, partners, asksGuests, staying, ...given } = input
  const party = { partnerIds: partners?.split(" ") ?? [], stayingIds: asksGuests && (staying?.split(" ") ?? []) }
  const fields = { scope, ...withSubstitute({ ...given, answer: "LEAVE" }) }
  const outcome =
    partners || asksGuests
      ? await sendApologies(delegate, { ...fields, ...party }, seen(version), clock.now())
      : await askLeave(delegate, fields, seen(version), clock.now())
  return outcome.ok ? accept("leaveAsked") : outcome
})

const withdraw = delegateForm("delegate.withdraw_leave", withdrawLeaveInput, async (delegate, input) => {
  const outcome = await withdrawLeave(delegate, input.presenceId, clock.now())
  return outcome.ok ? accept(outcome.value.isReturn ? "returned" : "leaveWithdrawn") : outcome
})

const checkIn = delegateForm("delegate.check_in", selfCheckInInput, async (delegate, { code }) => {
  const outcome = await checkInSelf(delegate, code, clock.now())
  return outcome.ok ? accept("checkedIn") : outcome
})

/** With `seen`, the page also had shifts that waited. */
const acceptTasks = delegateForm(
  "delegate.accept_tasks",
  acceptAllInput.pick({ given: true }).extend({ seen: confirmShiftsInput.shape.seen.optional() }),
  async (delegate, { seen, given }) => {
    const { eventId } = delegate
    const shifts =
      seen === undefined ? null : await confirmShifts(delegate, { eventId, shiftId: null, seen }, clock.now())
    if (shifts && !shifts.ok) return shifts
    const outcome = await acceptOwnTasks(delegate, { eventId, given }, clock.now())
    return outcome.ok || (shifts && outcome.refusal.code === "no_such_task") ? accept("tasksAccepted") : outcome
  },
)

const finish = delegateForm(
  "delegate.finish_task",
  finishTaskInput.pick({ taskId: true, given: true, result: true, file: true }),
  async (delegate, input) => {
    const outcome = await finishTask(delegate, { ...input, eventId: delegate.eventId }, clock.now())
    return outcome.ok ? accept("taskFinished") : outcome
  },
)

const reopen = delegateForm("delegate.reopen_task", finishTaskInput.pick({ taskId: true }), async (delegate, input) => {
  const outcome = await takeBackFinish(delegate, { ...input, eventId: delegate.eventId })
  return outcome.ok ? accept("taskReopened") : outcome
})

const note = delegateForm("delegate.save_note", noteInput, async (delegate, input) => {
  const outcome = await saveNote(delegate, input, clock.now())
  return outcome.ok ? accept(input.text === "" ? "noteRemoved" : "noteSaved") : outcome
})

/** It only makes the phone known, and leads back to the page that waited for that. */
const ownData = delegateForm("delegate.own_data", z.object({}), async () => accept("noted"))

/** Forms that lead back to another page than the first. */
export const PAGE_OF_FORM: Partial<Record<string, string>> = {
  ...Object.fromEntries(Object.keys(DAY_FORMS).map((name) => [name, "/day"])),
  ...Object.fromEntries(Object.keys(UNIT_FORMS).map((name) => [name, "/unit"])),
  ...Object.fromEntries(Object.keys(BULLETIN_FORMS).map((name) => [name, "/bulletins"])),
  ...Object.fromEntries(Object.keys(OWNER_FORMS).map((name) => [name, "/tasks"])),
  channels: "/channels",
  "check-in": "/check-in",
  "accept-tasks": "/tasks",
  "finish-task": "/tasks",
  "reopen-task": "/tasks",
  "save-note": "/materials",
  "own-data": "/data",
}

const forms = {
  ...DAY_FORMS,
  ...UNIT_FORMS,
  ...BULLETIN_FORMS,
  ...OWNER_FORMS,
  channels: channelsForm,
  "accept-tasks": acceptTasks,
  "finish-task": finish,
  "reopen-task": reopen,
  "save-note": note,
  "own-data": ownData,
  "check-in": checkIn,
  acknowledge,
  answer,
  leave,
  "withdraw-leave": withdraw,
} satisfies Record<FormName, typeof acknowledge>

/** What takes each form, by its name in the address. */
export const FORMS: ReadonlyMap<string, typeof acknowledge> = new Map(Object.entries(forms))
