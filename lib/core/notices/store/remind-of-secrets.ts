import { openChannels } from "@/lib/core/channels/queries"
import { describeSecret } from "@/lib/core/channels/queries/secret-words"
import { findExpiringSecrets, SECRET_REMINDER_DAYS } from "@/lib/core/channels/rules/secret-expiry"
import { mayEditOffice } from "@/lib/core/office/policy"
import { officeZone, readerLocale } from "@/lib/kernel/office-profile"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { wordedMail } from "../rules/compose"
import { enqueue, type OutgoingMail } from "./outbox"

/** Mails the administrators before a client secret expires, while mail still leaves. Each reminder is sent once. */
export async function remindOfSecrets(now: Date): Promise<void> {
  const open = await openChannels()
  if (!open.has("mail")) return
  for (const secret of findExpiringSecrets(open, dayOf(now, officeZone()))) {
    const { kind, expiry } = secret
    if (!expiry || expiry.daysLeft < 0) continue
    const step = SECRET_REMINDER_DAYS.findLast((days) => expiry.daysLeft <= days)
    const users = await db().user.findMany({ where: { disabledAt: null, email: { not: null } } })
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
    await enqueue(db(), mails, now)
  }
}
