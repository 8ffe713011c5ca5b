import { loadBranding } from "@/lib/core/branding/queries"
import {
  type DesignedMail,
  loadMailDesigner,
  type MailDesigner,
  type MailOptions,
} from "@/lib/core/branding/queries/mail-designer"
import { eventFor } from "@/lib/core/events/queries/access"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { withOwnPage } from "../rules/own-page"
import type { MailPayload } from "../schema"

type RenderedMail = DesignedMail & { readonly subject: string; readonly text: string }
export type MailRenderer = (payload: MailPayload, options?: MailOptions) => RenderedMail

/** Calendars offer Yes and No even where no mailbox reads them, so the mail says where those go. */
function calendarHint({ calendar, content: { locale, button } }: MailPayload): string {
  if (calendar?.asksReply !== false || calendar.cancelled) return ""
  const values = { email: calendar.organizer.email, hasLink: String(button !== undefined) }
  return wordsFor(locale, "notices")("invitation.notRecorded", values)
}

const brandedBy = ({ brandingOf, eventId }: MailPayload): string => brandingOf ?? eventId

/** Renders these mails of the outbox as they leave, each in the present branding of its event. Callers check permissions. */
export async function loadMailRenderer(payloads: readonly MailPayload[], tx: Tx = db()): Promise<MailRenderer> {
  const designers = new Map<string, MailDesigner>()
  for (const eventId of new Set(payloads.map(brandedBy))) {
    const access = eventId === "" ? null : await eventFor(THE_PROGRAM, eventId, tx)
    designers.set(eventId, await loadMailDesigner(await loadBranding(access?.event ?? null, tx), tx))
  }
  return (payload, options = {}) => {
    const design = designers.get(brandedBy(payload))
    if (!design) throw new Error("The renderer was not loaded for this mail")
    const { subject, text, pageOf = payload.passwordLinkId ?? "", content, calendar } = payload
    const hint = calendarHint(payload)
    const shown = hint ? { ...content, request: [content.request, hint].filter(Boolean).join("\n") } : content
    // A calendar would show the invitation and its session in the file as two entries.
    const others = calendar?.fileUid ? shown.calendar?.filter(({ uid }) => uid !== calendar.fileUid) : undefined
    const designed = design(subject, calendar ? { ...shown, calendar: others } : shown, options)
    return { ...designed, subject, text: withOwnPage(hint ? `${text}\n\n${hint}` : text, pageOf, options.page ?? null) }
  }
}
