import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { isArchived } from "@/lib/core/events/queries/closed"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { maySendNotices } from "../policy"

export type NoticeRefusal =
  | { readonly code: "no_such_event" }
  | { readonly code: "not_allowed" }
  | { readonly code: "event_archived" }
  | { readonly code: "meeting_closed"; readonly title: string }
  | { readonly code: "no_such_notice" }

/** The event, if the actor may send notices in it and it is not archived. */
export async function eventForNotices(
  tx: Tx,
  actor: Actor,
  eventId: string,
): Promise<Outcome<EventAccess, NoticeRefusal>> {
  const access = await eventFor(actor, eventId, tx)
  if (!access) return refuse({ code: "no_such_event" })
  if (!maySendNotices(actor, access.membership)) return refuse({ code: "not_allowed" })
  return (await isArchived(eventId, tx)) ? refuse({ code: "event_archived" }) : accept(access)
}

/** One person's copy of a notice; null when there is none. */
export const noticeCopy = (tx: Tx, recipientId: string) =>
  tx.noticeRecipient.findUnique({
    where: { id: recipientId },
    select: {
      id: true,
      participationId: true,
      notice: { select: { id: true, eventId: true, wantsAnswer: true, asksAbout: true, meetingId: true } },
    },
  })
export type NoticeCopy = NonNullable<Awaited<ReturnType<typeof noticeCopy>>>
