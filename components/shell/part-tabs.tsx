"use client"

import { usePathname } from "next/navigation"
import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { TabSection } from "@/components/ui/tabs"
import { Marks } from "./marks"
import { type MenuPage, pageAt } from "./menu"

/** Makes the pages of the current entry of the menu its tabs, where it has several. */
export function PartTabs({ pages, children }: { pages: readonly MenuPage[]; children: ReactNode }): ReactNode {
  const t = useTranslations("shell")
  const path = usePathname()
  const current = pageAt(pages, path)
  const tabs = pages
    .filter(({ entry }) => entry === current?.entry)
    .map(({ key, href }) => ({
      href,
      here: key === current?.key,
      label: (
        <>
          {t(`nav.${key}`)}
          <Marks keys={[key]} />
        </>
      ),
    }))
  // Whoever makes or opens one meeting has left the lists of meetings and events.
  const hasTabs = tabs.length > 1 && !path.startsWith("/meetings/")
  return <TabSection row={hasTabs ? { label: t("parts"), tabs } : null}>{children}</TabSection>
}
