import { useTranslations } from "next-intl"
import { Callout } from "@/components/ui/panel"
import type { DailyLimit, OverLimit } from "@/lib/core/notices/schema/daily-limit"

/** Says before a round is sent how many of its messages have to wait for a daily limit. */
export function OverLimitNotes({ limits }: { limits: readonly OverLimit[] }) {
  const t = useTranslations("channels")
  return limits.map(({ channel, perDay, count }) => (
    <Callout key={channel} tone="amber" title={t("dailyLimit.over", { channel: t(`kinds.${channel}`), perDay, count })}>
      {t("dailyLimit.rest")}
    </Callout>
  ))
}

/** How many more mails may leave today. Nothing without a limit. */
export function MailLimitNote({ limit }: { limit: DailyLimit | null | undefined }) {
  const t = useTranslations("channels")
  return limit ? (
    <Callout tone="amber" title={t("dailyLimit.left", limit)}>
      {t("dailyLimit.rest")}
    </Callout>
  ) : null
}
