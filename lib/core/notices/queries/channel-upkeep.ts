import { openChannels, storedChannels } from "@/lib/core/channels/queries"
import { describeSecret } from "@/lib/core/channels/queries/secret-words"
import { failureWords } from "@/lib/core/channels/rules"
import { findExpiringSecrets } from "@/lib/core/channels/rules/secret-expiry"
import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { mayEditOffice } from "@/lib/core/office/policy"
import { dayOf, instantOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { mayStillPass } from "./failing-channels"

/** For administrators: client secrets that expire, and a mailbox that cannot be read. */
export const channelUpkeep: Waiting = async ({ actor, now, locale, zone }) => {
  if (!mayEditOffice(actor)) return []
  const t = wordsFor(locale, "channels")
  const where = { kind: t("channel"), href: "/admin/channels", button: t("toDo.fix"), marks: "channels" }
  const [open, stored] = await Promise.all([openChannels(), storedChannels()])
  const secrets = findExpiringSecrets(open, dayOf(now, zone)).map(
    (secret): WaitingItem => ({
      ...where,
      ...describeSecret(secret, locale),
      code: "secret_expiring",
      id: secret.kind,
      due: (secret.expiry && instantOf(secret.expiry.day, "23:59", zone)) ?? null,
    }),
  )
  const mailbox = stored.find(({ kind, settings }) => kind === "mailbox" && settings.on)
  if (!mailbox?.downSince || mayStillPass(mailbox.lastError, mailbox.downSince, now)) return secrets
  const words = { sentence: t("toDo.mailboxUnread"), detail: failureWords(mailbox.lastError, t) }
  return [{ ...where, ...words, code: "channel_failing", id: "mailbox", due: now }, ...secrets]
}
