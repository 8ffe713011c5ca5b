import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { inEventAs } from "@/lib/core/events/store/lock"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { newId } from "@/lib/platform/new-id"
import { differenceMessage } from "@/lib/session/itineraries/queries/difference-message"
import { differencesOf } from "@/lib/session/itineraries/rules/arrangements"
import { mayEditMaterials } from "../policy"
import { loadUntoldNews } from "../queries/attachments"
import type { meetingAttachmentsInput } from "../schema/attachments"

/** Gives each invitee one message about all their attachments that came after the notice. Refusals: no_such_meeting, attachments_told. */
export const tellAttachments = (
  actor: Actor,
  input: z.output<typeof meetingAttachmentsInput>,
  now: Date,
): Promise<Outcome<{ reached: number; byHand: number }>> =>
  inEventAs(actor, input.eventId, mayEditMaterials, async (tx, event) => {
    const { eventId, meetingId } = input
    const meeting = await tx.meeting.findFirst({ where: { id: meetingId, eventId }, select: { title: true } })
    if (!meeting) return refuse({ code: "no_such_meeting" })
    const news = differencesOf(new Map(), await loadUntoldNews(tx, input))
    if (news.size === 0) return refuse({ code: "attachments_told" })
    const telling = {
      ...differenceMessage("materials", event.zone, news),
      key: `materials:${newId()}`,
      to: [...news.keys()],
      madeBy: actor.kind === "user" ? [actor.id] : [],
    }
    const { reached, mails, toCall } = await tellPeople(tx, event, telling, now)
    await tx.material.updateMany({ where: { meetingId, untold: true }, data: { untold: false } })
    const subject = { kind: "meeting", id: meetingId, title: meeting.title }
    await writeAudit(tx, actor, { eventId, action: "material.tell", subject, after: { mails } })
    return accept({ reached, byHand: toCall.length })
  })
