import type { Translator } from "next-intl"
import type { Branding } from "@/lib/core/branding/schema"
import { assemblyOf, eventTraits } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"

const paragraphs = (...texts: readonly string[]): string => [...new Set(texts)].filter(Boolean).join("\n\n")

/** The text of a first notice on pages and in chats. The organiser's opening may say when to come, so everybody reads it. */
export const withOpening = ({ settings }: EventHead, body: string): string =>
  paragraphs(settings.notices.invitationOpening, body)

/** `title`: the event's, as published. */
type Inviting = { readonly event: EventHead; readonly title: string; readonly branding: Pick<Branding, "welcome"> }

/**
 * The subject and the opening of a first mail, the organiser's own or else the usual ones, and the welcome text. The usual subject
 * does not invite somebody who `comes` already, and nobody who `wasInvited` is invited again. `body`: the notice's own text, which a congress keeps.
 */
export function invitationWords(
  { event, title, branding }: Inviting,
  { comes, wasInvited, body }: { readonly comes: boolean; readonly wasInvited: boolean; readonly body: string },
  t: Translator<"notices">,
): { subject: string; body: string } {
  const { invitationSubject, invitationOpening } = event.settings.notices
  const values = { event: title, assembly: assemblyOf(event) }
  const invites = !comes && !wasInvited
  const usual = !invites || eventTraits(event).followsCongressRules ? body : t("mail.invitation.opening", values)
  return {
    subject:
      (!wasInvited && invitationSubject) || t(invites ? "mail.invitation.subject" : "mail.invitation.coming", values),
    body: paragraphs(invitationOpening || usual, branding.welcome),
  }
}
