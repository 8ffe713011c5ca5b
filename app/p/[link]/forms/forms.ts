import { z } from "zod"
import type { FormName } from "@/components/session/itinerary/post-form"
import { acknowledgeVersion, type LinkedDelegate } from "@/lib/core/accounts/store/delegates"
import { answerNotice } from "@/lib/core/notices/store/answer"
import { markPublishedRead } from "@/lib/core/notices/store/read"
import { askLeave, withdrawLeave } from "@/lib/core/presence/store/leave"
import { selfCheckInAsk } from "@/lib/day/attendance/schema/asks"
import { checkInSelf } from "@/lib/day/attendance/store/self"
import { noteAsk } from "@/lib/day/materials/schema/asks"
import { saveNote } from "@/lib/day/materials/store/notes"
import { accept } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { delegateForm } from "@/lib/platform/delegate-form"
import { finishTaskAsk } from "@/lib/session/tasks/schema"
import { acceptOwnTasks, finishTask } from "@/lib/session/tasks/store/work"
import { acknowledgeAsk, answerAsk, leaveAsk, withdrawLeaveAsk } from "./asks"
import { BULLETIN_FORMS, channelsForm, DAY_FORMS, UNIT_FORMS } from "./work-forms"

const seen = (version: number): number | null => (version === 0 ? null : version)

const acknowledge = delegateForm(
  "delegate.acknowledge",
  acknowledgeAsk,
  async (delegate: LinkedDelegate, { version }) => {
    await acknowledgeVersion(delegate, version)
    await markPublishedRead(delegate, version, clock.now())
    return accept("seen")
  },
)

const answer = delegateForm("delegate.answer", answerAsk, async (delegate, ask) => {
  const { recipientId, version, ...fields } = ask
  const outcome = await answerNotice(delegate, recipientId, seen(version), fields, clock.now())
  return outcome.ok ? accept("answered") : outcome
})

const leave = delegateForm("delegate.leave", leaveAsk, async (delegate, { version, ...fields }) => {
  const outcome = await askLeave(delegate, fields, seen(version), clock.now())
  return outcome.ok ? accept("leaveAsked") : outcome
})

const withdraw = delegateForm("delegate.withdraw_leave", withdrawLeaveAsk, async (delegate, ask) => {
  const outcome = await withdrawLeave(delegate, ask.presenceId, clock.now())
  return outcome.ok ? accept("leaveWithdrawn") : outcome
})

const checkIn = delegateForm("delegate.check_in", selfCheckInAsk, async (delegate, { code }) => {
  const outcome = await checkInSelf(delegate, code, clock.now())
  return outcome.ok ? accept("checkedIn") : outcome
})

const acceptTasks = delegateForm("delegate.accept_tasks", z.object({}), async (delegate) => {
  const outcome = await acceptOwnTasks(delegate, delegate, clock.now())
  return outcome.ok ? accept("tasksAccepted") : outcome
})

const finish = delegateForm(
  "delegate.finish_task",
  finishTaskAsk.pick({ taskId: true, result: true, file: true }),
  async (delegate, ask) => {
    const outcome = await finishTask(delegate, { ...ask, eventId: delegate.eventId }, clock.now())
    return outcome.ok ? accept("taskFinished") : outcome
  },
)

const note = delegateForm("delegate.save_note", noteAsk, async (delegate, ask) => {
  const outcome = await saveNote(delegate, ask, clock.now())
  return outcome.ok ? accept(ask.text === "" ? "noteRemoved" : "noteSaved") : outcome
})

/** Forms that lead back to another page than the first. */
export const PAGE_OF_FORM: Partial<Record<string, string>> = {
  ...Object.fromEntries(Object.keys(DAY_FORMS).map((name) => [name, "/day"])),
  ...Object.fromEntries(Object.keys(UNIT_FORMS).map((name) => [name, "/unit"])),
  ...Object.fromEntries(Object.keys(BULLETIN_FORMS).map((name) => [name, "/bulletins"])),
  channels: "/channels",
  "check-in": "/check-in",
  "accept-tasks": "/tasks",
  "finish-task": "/tasks",
  "save-note": "/materials",
}

const forms = {
  ...DAY_FORMS,
  ...UNIT_FORMS,
  ...BULLETIN_FORMS,
  channels: channelsForm,
  "accept-tasks": acceptTasks,
  "finish-task": finish,
  "save-note": note,
  "check-in": checkIn,
  acknowledge,
  answer,
  leave,
  "withdraw-leave": withdraw,
} satisfies Record<FormName, typeof acknowledge>

/** What takes each form, by its name in the address. */
export const FORMS: ReadonlyMap<string, typeof acknowledge> = new Map(Object.entries(forms))
