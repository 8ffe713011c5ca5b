import { plainText } from "@/lib/core/branding/rules/mail-text"
import { ownPageMark } from "@/lib/core/notices/rules/own-page"
import type { MailPayload } from "@/lib/core/notices/schema"
import { type Actor, actorId } from "@/lib/kernel/actor"

/** How the outbox keys of an account's tests begin. */
export const testKeyPrefix = (actor: Actor): string => `test:${actorId(actor)}:`

/** `page`: where its button leads. `mark`: makes a subject that of a test. */
type Test = {
  readonly to: string
  readonly name: string
  readonly page: string
  readonly mark: (subject: string) => string
}

/**
 * Somebody's mail as a test. It names only what may pass, and no reader: so it gets no personal link, and neither its delivery nor
 * its failure says anything about them.
 */
export function asTest(
  { eventId, subject, content, pageOf = "" }: MailPayload,
  { to, name, page, mark }: Test,
): MailPayload {
  const button = content.button && {
    ...content.button,
    href: page,
    line: content.button.line.replace(ownPageMark(pageOf), page),
  }
  const own = { ...content, button }
  return { eventId, to, name, subject: mark(subject).slice(0, 300), text: plainText(own), content: own }
}
