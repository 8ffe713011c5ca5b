import { writeAudit } from "@/lib/core/audit/store"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { oncePerSharedAddress } from "@/lib/core/people/queries/partners"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { inTransaction } from "@/lib/platform/db"
import { resolveAudience } from "../rules/audience"
import { checkReplyDeadline, type DeadlineRefusal } from "../rules/reply-deadline"
import type { NoticeInput } from "../schema"
import { createNotice, type SentNotice } from "./create"
import { eventForNotices, type NoticeRefusal } from "./open"

export type SendRefusal = NoticeRefusal | { readonly code: "nobody_chosen" } | { readonly code: "no_such_meeting" }

/** Sends a notice to its current audience. Writes notice, copies and mails in one transaction. */
export async function sendNotice(
  actor: Actor,
  input: NoticeInput,
  now: Date,
): Promise<Outcome<SentNotice, SendRefusal | DeadlineRefusal>> {
  const wrongDeadline = input.wantsAnswer && checkReplyDeadline(input.answerBy, now)
  return wrongDeadline ? refuse(wrongDeadline) : inTransaction((tx) => writeNotice(tx, actor, input, now))
}

/** `sendNotice` in the caller's transaction. `gist`: what a short text says in the place of the body. `letterId`: whose PDF the mails carry. */
export async function writeNotice(
  tx: Tx,
  actor: Actor,
  input: NoticeInput & { gist?: string; letterId?: string },
  now: Date,
): Promise<Outcome<SentNotice, SendRefusal>> {
  const { eventId, title, body, wantsAnswer, answerBy, meetingId } = input
  const access = await eventForNotices(tx, actor, eventId)
  if (!access.ok) return access
  const meetings = await meetingPlansOf(eventId, tx)
  if (meetingId !== null && !meetings.some((meeting) => meeting.id === meetingId))
    return refuse({ code: "no_such_meeting" })
  const { event } = access.value
  const presence = hasGuestList(event) ? await presenceOf(eventId, tx) : undefined
  const people = resolveAudience(input.audience, indexRoster(await participantsOf(eventId, tx)), meetings, presence)
  if (people.length === 0) return refuse({ code: "nobody_chosen" })
  const draft = {
    event,
    kind: "EXPLICIT" as const,
    versionId: null,
    meetingId,
    asksAbout: meetingId === null ? input.asksAbout : ("MEETING" as const),
    words: () => ({ title, body }),
    wantsAnswer,
    answerBy,
    letterId: input.letterId,
    now,
  }
  // An answer is each person's own.
  const readers = hasGuestList(event) && !wantsAnswer ? await oncePerSharedAddress(tx, people) : people
  const copies = readers.map((participationId) => ({
    participationId,
    changes: [],
    lines: () => [],
    short: () => ({ kind: "notice" as const, gist: input.gist }),
  }))
  const sent = await createNotice(tx, actor, draft, copies)
  const subject = { kind: "notice", id: sent.noticeId, title }
  const after = { people: sent.recipients, mails: sent.mails }
  await writeAudit(tx, actor, { eventId, action: "notice.send", subject, after })
  return accept(sent)
}
