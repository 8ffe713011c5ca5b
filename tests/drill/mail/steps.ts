import { addMinutes } from "date-fns"
import { must } from "@/lib/cli/demo/must"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { inviteInput, replyFormInput } from "@/lib/core/guest-list/schema"
import { invitePeople, saveReplyForm } from "@/lib/core/guest-list/store/form"
import { tellAdmitted } from "@/lib/core/guest-list/store/tell"
import { noticeInput, noticeSettingsInput } from "@/lib/core/notices/schema"
import { remindOpen } from "@/lib/core/notices/store/remind"
import { saveNoticeSettings } from "@/lib/core/notices/store/rounds"
import { sendNotice } from "@/lib/core/notices/store/send"
import { addAttachmentInput } from "@/lib/day/materials/schema/attachments"
import { addAttachment } from "@/lib/day/materials/store/attachments"
import { tellAttachments } from "@/lib/day/materials/store/tell-attachments"
import type { UserActor } from "@/lib/kernel/actor"
import { dayAfter } from "@/lib/kernel/when/days"
import { db, transaction } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { inviteEverybody } from "@/lib/session/invitations/store/send"
import { createTaskInput } from "@/lib/session/tasks/schema"
import { createTask } from "@/lib/session/tasks/store/plan"
import { announceNewTasks } from "@/lib/session/tasks/store/remind"
import { mailLink } from "@/lib/workflows/account-mail/store/mail-link"
import { tellNewAddress } from "@/lib/workflows/links/store/end-all"
import { reminderInput, testMailInput } from "@/lib/workflows/mailings/schema"
import { saveReminder } from "@/lib/workflows/mailings/store/reminders"
import { sendTestMail } from "@/lib/workflows/mailings/store/test-mail"
import { mailRegistrant } from "@/lib/workflows/registration/store/mail"
import { sendDueReminders } from "@/tests/support/reminders"
import { pdfFile } from "../../store/day/materials/papers"
import { publishUnchecked } from "../../support/large-event"

/** A published event that has not begun, and one of its attendees. */
export type Scene = {
  readonly admin: UserActor
  readonly event: EventHead
  readonly reader: { readonly id: string; readonly personId: string }
  readonly now: Date
}
export type Step = (scene: Scene) => Promise<unknown>

export const readEvent = async (admin: UserActor, eventId: string): Promise<EventHead> =>
  must("event", (await eventFor(admin, eventId)) ?? undefined).event

export async function changeNoticeRules({ admin, event }: Scene, rules: object): Promise<void> {
  const { notices } = (await readEvent(admin, event.id)).settings
  must("rules", await saveNoticeSettings(admin, noticeSettingsInput.parse({ ...notices, ...rules, eventId: event.id })))
}

/** Changes the last meeting to which the reader has a calendar invitation, and publishes that. */
async function changeMeeting({ admin, event, reader, now }: Scene, how: "move" | "cancel"): Promise<void> {
  const invitations = await db().invitation.findMany({ where: { participationId: reader.id } })
  const { id, startsAt, endsAt } = await db().meeting.findFirstOrThrow({
    where: { id: { in: invitations.map(({ meetingId }) => meetingId) } },
    orderBy: { startsAt: "desc" },
  })
  const later = { startsAt: startsAt && addMinutes(startsAt, 15), endsAt: endsAt && addMinutes(endsAt, 15) }
  await db().meeting.update({ where: { id }, data: how === "move" ? later : { cancelledAt: now } })
  await raiseDraft(db(), event.id)
  await publishUnchecked(admin, event.id, now)
}

/** What makes any event send the mails that loading a demo does not. Where a flow is long, the module's own sending function is called. */
export const EVENT_STEPS: Readonly<Record<string, Step>> = {
  async message({ admin, event, reader, now }) {
    const words = { title: "Parking · 停车", body: "Map · 地图: https://example.org/map\n\n<b>Gate 2</b> & 东门" }
    const input = noticeInput.parse({ ...words, eventId: event.id, audience: { participationIds: [reader.id] } })
    must("message", await sendNotice(admin, input, now))
  },
  reminder: async ({ admin, event, now }) => must("reminder", await remindOpen(admin, event.id, null, now)),
  async testToSelf({ admin, event, reader, now }) {
    const draft = { kind: "invitation", subject: "", opening: "" }
    const input = testMailInput.parse({ eventId: event.id, readerId: reader.id, draft, to: "me@example.org" })
    must("test", await sendTestMail(admin, input, now))
  },
  place: ({ admin, event, reader, now }) =>
    transaction((tx) => tellAdmitted({ tx, actor: admin, event, now }, [reader.id])),
  newLink: ({ event, reader, now }) => transaction((tx) => tellNewAddress(tx, [reader.personId], now, event)),
  async registration({ event, reader, now }) {
    const { language } = await db().personalLink.findFirstOrThrow({ where: { participationId: reader.id } })
    const visitor = { id: newId(), email: "visitor@example.org", language }
    await transaction(async (tx) => {
      await mailRegistrant({ tx, event, now }, visitor, {
        topic: "confirm",
        address: `${process.env.HUIWU_URL}/r/key/token`,
      })
      await mailRegistrant({ tx, event, now }, visitor, { topic: "declined" })
    })
  },
  async task({ admin, event, now }) {
    const owner = await db().participation.findFirstOrThrow({ where: { eventId: event.id, category: "STAFF" } })
    // A task that is due this soon is announced even in the quiet hours.
    const dueAt = addMinutes(now, 90).toISOString()
    const task = { title: "Signs · 指示牌", standard: "", meetingId: null, helperIds: [], priority: 2, dueAt }
    must("task", await createTask(admin, createTaskInput.parse({ ...task, eventId: event.id, ownerId: owner.id })))
    await announceNewTasks(addMinutes(now, 10))
  },
  async calendar(scene) {
    await changeNoticeRules(scene, { invitations: true })
    must("invitations", await inviteEverybody(scene.admin, { eventId: scene.event.id }, scene.now))
  },
  async account({ admin }) {
    const user = await db().user.findUniqueOrThrow({ where: { id: admin.id } })
    await transaction((tx) => mailLink(tx, admin, { ...user, email: "me@example.org" }, "invitation"))
  },
  async attachment({ admin, event, reader, now }) {
    const { meetingId } = await db().invitation.findFirstOrThrow({ where: { participationId: reader.id } })
    const place = { eventId: event.id, meetingId }
    const file = pdfFile(["1"], "Agenda · 议程.pdf")
    must("attachment", await addAttachment(admin, addAttachmentInput.parse({ ...place, agendaItem: "", file })))
    must("message", await tellAttachments(admin, place, now))
  },
  move: (scene) => changeMeeting(scene, "move"),
  cancel: (scene) => changeMeeting(scene, "cancel"),
  async scheduledReminder({ admin, event, now }) {
    const input = reminderInput.parse({ eventId: event.id, audience: "EXPECTED", daysBefore: 2, minute: 0 })
    must("reminder", await saveReminder(admin, input, now))
    await sendDueReminders(new Date(`${dayAfter(event.startsOn, -1)}T00:00:00Z`))
  },
}

/** The same for an event with a guest list. */
export const GUEST_LIST_STEPS: Readonly<Record<string, Step>> = {
  async replyForm({ admin, event: { id: eventId }, now }) {
    must("form", await saveReplyForm(admin, replyFormInput.parse({ eventId, isOpen: true, mostGuests: 1 }), now))
    must("invitation", await invitePeople(admin, inviteInput.parse({ eventId, toAll: true }), now))
  },
}
