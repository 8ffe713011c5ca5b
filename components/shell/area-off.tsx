"use client"

import { usePathname } from "next/navigation"
import { useTranslations } from "next-intl"
import { LinkButton } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import { isInChina } from "@/lib/kernel/office-profile"
import { type MenuPage, pageAt } from "./menu"

type Props = { shown: readonly MenuPage[]; all: readonly MenuPage[]; maySwitch: boolean }

/** A page of an area that is switched off still opens by its address, and says that its reminders have stopped. */
export function AreaOff({ shown, all, maySwitch }: Props) {
  const t = useTranslations("office.areas")
  const page = pageAt(all, usePathname())
  if (!page || shown.some(({ key }) => key === page.key)) return null
  const settings = maySwitch ? <LinkButton href="/rooms/settings?topic=areas">{t("toSettings")}</LinkButton> : undefined
  return (
    <div className="no-print mb-4">
      <Callout tone="amber" title={t(isInChina() ? "isOff" : "isOffAbroad")} action={settings} />
    </div>
  )
}
