import type { Locale } from "@/lib/kernel/locale"
import { officialDate } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import type { ExpiringSecret } from "../rules/secret-expiry"

/** What is the matter with a client secret and what to do, for Today, the reminder mail and `doctor`. */
export function describeSecret({ kind, expiry }: ExpiringSecret, locale: Locale): { sentence: string; detail: string } {
  const t = wordsFor(locale, "channels")
  const channel = t(`kinds.${kind}`)
  if (!expiry) return { sentence: t("expiry.unknown", { channel }), detail: t("expiry.whereToLook") }
  const date = officialDate(new Date(expiry.day), "UTC", locale)
  return {
    sentence: t(expiry.daysLeft < 0 ? "expiry.past" : "expiry.soon", { channel, date }),
    detail: t("expiry.renew"),
  }
}
