import type { Client } from "pg"
import { describeSecret } from "@/lib/core/channels/queries/secret-words"
import { failureWords } from "@/lib/core/channels/rules"
import { lacksSender } from "@/lib/core/channels/rules/mail"
import { findExpiringSecrets } from "@/lib/core/channels/rules/secret-expiry"
import { channelSettings, SENDING_CHANNELS, type SendingChannel } from "@/lib/kernel/channels"
import type { Locale } from "@/lib/kernel/locale"
import { officeZone } from "@/lib/kernel/office-profile"
import { dayOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { mailIsSetUp, mailOfEnvironment } from "@/lib/platform/mail"
import { wordsFor } from "@/lib/platform/messages"
import { type Finding, warning } from "./finding"

type Paused = { kind: SendingChannel; lastError: string; count: number }

function describePause({ kind, lastError, count }: Paused, locale: Locale): string {
  const t = wordsFor(locale, "channels")
  return t("pausedBecause", {
    paused: t("toDo.paused", { channel: t(`kinds.${kind}`), count }),
    cause: failureWords(lastError, t),
  })
}

/** Warnings about the mail server of the environment. Stored settings are sealed, and have theirs on Today and on their page. */
export function checkMailEnvironment(): Finding[] {
  if (!mailIsSetUp()) return []
  const settings = channelSettings.parse(mailOfEnvironment())
  const findings = findExpiringSecrets(new Map([["mail", settings]]), dayOf(clock.now(), officeZone())).map((secret) =>
    warning(
      `${describeSecret(secret, "zh-CN").sentence}（SMTP_OAUTH_SECRET_EXPIRES）`,
      `${describeSecret(secret, "en").sentence} (SMTP_OAUTH_SECRET_EXPIRES)`,
    ),
  )
  if (lacksSender("mail", settings))
    findings.push(
      warning(
        "未设置实际的发件邮箱，邮件可能被拒收。请在 MAIL_FROM 中填写本单位域名下的邮箱。",
        "No real sender is set, so mail may be refused. Set MAIL_FROM to an address of your own domain.",
      ),
    )
  return findings
}

/** A warning for each channel that takes no messages. */
export async function checkChannels(client: Client): Promise<Finding[]> {
  const { rows } = await client.query<Paused>(
    `SELECT kind, "lastError", (SELECT count(*)::int FROM "OutboxMessage"
       WHERE channel = line.kind AND "sentAt" IS NULL AND "failedAt" IS NULL AND NOT paused)
     FROM "Channel" line WHERE kind = ANY($1) AND "downSince" IS NOT NULL ORDER BY kind`,
    [SENDING_CHANNELS],
  )
  return rows.map((row) => warning(describePause(row, "zh-CN"), describePause(row, "en")))
}
