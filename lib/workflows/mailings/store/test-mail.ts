import { subHours } from "date-fns"
import { writeAudit } from "@/lib/core/audit/store"
import { openChannels } from "@/lib/core/channels/queries"
import { inEventAs } from "@/lib/core/events/store/lock"
import { maySendNotices } from "@/lib/core/notices/policy"
import { enqueue } from "@/lib/core/notices/store/outbox"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { baseUrl } from "@/lib/platform/base-url"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { loadDraftMail } from "../queries/preview"
import { asTest, testKeyPrefix } from "../rules/test-mail"
import { MAILING_LIMITS, type TestMailInput } from "../schema"

/**
 * Sends one person's mail to the given address, as a test. Its button opens the staff's preview of their page, which needs an account.
 * Refusals: no_mail_server, too_many_tests, and those of `loadDraftMail`.
 */
export const sendTestMail = (actor: Actor, input: TestMailInput, now: Date): Promise<Outcome<null>> =>
  inEventAs(actor, input.eventId, maySendNotices, async (tx, event) => {
    if (!(await openChannels(tx)).has("mail")) return refuse({ code: "no_mail_server" })
    const prefix = testKeyPrefix(actor)
    // The limit holds across events.
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext(${prefix}))`
    const recent = { dedupeKey: { startsWith: prefix }, createdAt: { gt: subHours(now, 1) } }
    const most = MAILING_LIMITS.testsPerHour
    if ((await tx.outboxMessage.count({ where: recent })) >= most) return refuse({ code: "too_many_tests", most })
    const found = await loadDraftMail(tx, event, input, now)
    if (!found.ok) return found
    const { readerId } = found.value
    const payload = asTest(found.value.payload, {
      to: input.to,
      name: actor.name,
      page: `${baseUrl()}/events/${event.id}/preview?person=${readerId}`,
      mark: (subject) => wordsFor(found.value.payload.content.locale, "mailings")("mail.test", { subject }),
    })
    const key = prefix + newId()
    await enqueue(tx, [{ kind: "test", round: key, dedupeKey: key, payload }], now)
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "mail.test",
      subject: { kind: "participation", id: readerId, title: found.value.payload.name },
      after: { testAddress: input.to },
    })
    return accept(null)
  })
