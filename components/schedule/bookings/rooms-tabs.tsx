"use client"

import { usePathname } from "next/navigation"
import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { TabSection } from "@/components/ui/tabs"

export type RoomsTab = { key: "board" | "mine" | "approvals" | "venues" | "closures" | "appointments" | "weekList" }

const HREFS: Readonly<Record<RoomsTab["key"], string>> = {
  board: "/rooms",
  mine: "/rooms/mine",
  approvals: "/rooms/approvals",
  venues: "/venues",
  closures: "/rooms/closures",
  appointments: "/rooms/appointments",
  weekList: "/rooms/week-list",
}

/** The pages of rooms, bookings and venues. `waiting`: the number of requests the user can decide. */
export function RoomsTabs({
  tabs,
  waiting,
  children,
}: {
  tabs: readonly RoomsTab["key"][]
  waiting: number
  children: ReactNode
}) {
  const t = useTranslations("bookings")
  const path = usePathname()
  const isHere = (key: RoomsTab["key"]): boolean =>
    key === "board" ? path === "/rooms" || /^\/rooms\/(new|bookings)/.test(path) : path.startsWith(HREFS[key])
  const waits = waiting > 0 ? <span className="rounded-full bg-seal px-2 text-[13px] text-white">{waiting}</span> : null
  const links = tabs.map((key) => ({
    href: HREFS[key],
    here: isHere(key),
    label: (
      <>
        {t(`tabs.${key}`)}
        {key === "approvals" ? waits : null}
      </>
    ),
  }))
  return <TabSection row={{ max: 5, label: t("tabs.label"), tabs: links }}>{children}</TabSection>
}
