import { openChannels } from "@/lib/core/channels/queries"
import { describeSecret } from "@/lib/core/channels/queries/secret-words"
import { findExpiringSecrets, SECRET_REMINDER_DAYS } from "@/lib/core/channels/rules/secret-expiry"
import type { DueReminder, OfficeReading, ReminderSource } from "@/lib/core/contracts/reminders"
import { mayEditOffice } from "@/lib/core/office/policy"
import { officeZone, readerLocale } from "@/lib/kernel/office-profile"
import { dayOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { wordedMail } from "../rules/compose"
import type { OutgoingMail } from "./outbox"

/** Mails the administrators before a client secret expires, while mail still leaves. Each reminder is sent once. */
async function due({ tx, now }: OfficeReading): Promise<DueReminder[]> {
  const open = await openChannels(tx)
  if (!open.has("mail")) return []
  const found: DueReminder[] = []
  for (const secret of findExpiringSecrets(open, dayOf(now, officeZone()))) {
    const { kind, expiry } = secret
    if (!expiry || expiry.daysLeft < 0) continue
    const step = SECRET_REMINDER_DAYS.findLast((days) => expiry.daysLeft <= days)
    const users = await tx.user.findMany({ where: { disabledAt: null, email: { not: null } } })
    const mails = users
      .filter(({ id, displayName, role }) => mayEditOffice({ kind: "user", id, name: displayName, role }))
      .map(({ id, displayName: name, email, language }): OutgoingMail => {
        const locale = readerLocale(language)
        const { sentence, detail } = describeSecret(secret, locale)
        const title = wordsFor(locale, "shell")("product")
        const greeting = wordsFor(locale, "notices")("mail.greeting", { name })
        const mail = wordedMail(sentence, { locale, title, heading: sentence, greeting, body: detail })
        const payload = { ...mail, to: email ?? "", name, eventId: "" }
        return { kind: "account", dedupeKey: `secret:${kind}:${expiry.day}:${step}:${id}`, payload }
      })
    found.push({ toUsers: mails })
  }
  return found
}

export const reminders: ReminderSource = { everyMinutes: 60, due }
