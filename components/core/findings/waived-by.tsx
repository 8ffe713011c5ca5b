import { useLocale, useTranslations } from "next-intl"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel, type Zone } from "@/lib/kernel/zoned"

/** `until` is null for a waiver without end, and a text when it has come as JSON. */
export type Waiver = {
  readonly findingKey: string
  readonly userName: string
  readonly reason: string
  readonly until: Date | string | null
}

/** Who waived a finding, why, and the last day the waiver covers. */
export function WaivedBy({ waiver: { userName, reason, until }, zone }: { waiver: Waiver; zone: Zone }) {
  const t = useTranslations("findings")
  const locale = useLocale() as Locale
  // A waiver ends at midnight after its last day.
  const lastDay = until === null ? "none" : dayLabel(new Date(new Date(until).getTime() - 60_000), zone, locale)
  return <>✓ {t("waiver.by", { name: userName, reason, until: lastDay })}</>
}
