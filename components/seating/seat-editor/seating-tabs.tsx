"use client"

import { usePathname } from "next/navigation"
import { type MessageKey, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { TabSection } from "@/components/ui/tabs"

/**
 * The pages about one meeting's seats, in working order. `segment`: the path below the meeting. `only`: shown only for
 * meetings that have these things.
 */
const TABS: readonly { segment: string; label: MessageKey<"seating.tabs">; only?: "seatMap" | "releases" }[] = [
  { segment: "", label: "map", only: "seatMap" },
  { segment: "tables", label: "tables" },
  { segment: "constraints", label: "constraints" },
  { segment: "changeover", label: "changeover", only: "seatMap" },
  { segment: "releases", label: "releases", only: "releases" },
]

export function SeatingTabs({
  eventId,
  meetingId,
  isDinner,
  hasReleases,
  children,
}: {
  eventId: string
  meetingId: string
  /** It is seated on the floor plan alone, which has its own list of rules. */
  isDinner: boolean
  hasReleases: boolean
  children: ReactNode
}) {
  const t = useTranslations("seating")
  const path = usePathname()
  const base = `/events/${eventId}/seating/${meetingId}`
  const tabs = TABS.filter(({ only }) => !only || { seatMap: !isDinner, releases: hasReleases }[only]).map(
    ({ segment, label }) => {
      const href = segment === "" ? base : `${base}/${segment}`
      return { href, label: t(`tabs.${label}`), here: path === href }
    },
  )
  const isAlone = isDinner && !hasReleases && path === `${base}/tables`
  return <TabSection row={isAlone ? null : { max: 4, label: t("tabs.label"), tabs }}>{children}</TabSection>
}
