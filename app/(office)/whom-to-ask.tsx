import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { PageHead } from "@/components/ui/page-head"
import { Callout } from "@/components/ui/panel"
import { listed } from "@/lib/kernel/listed"

/** Shown instead of a colleague's meeting or event, which the reader knows from the office's calendar but cannot open. */
export function WhomToAsk({ title, names }: { title: string; names: string[] }): ReactNode {
  const t = useTranslations("events.whomToAsk")
  const locale = useLocale()
  return (
    <>
      <PageHead serif title={title} />
      <Callout title={t("title")}>{t("body", { count: names.length, names: listed(names, locale) })}</Callout>
    </>
  )
}
