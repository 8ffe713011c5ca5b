"use client"

import { useTranslations } from "next-intl"
import { createContext, type ReactNode, useContext } from "react"
import { useBackground } from "@/components/ui/use-background"
import type { NavCount } from "@/lib/workflows/readiness/queries/nav-marks"
import type { MenuPage } from "./menu"

export type NavMarks = {
  counts: Partial<Record<string, NavCount>>
  /** The number of things that wait for the user, by page. "today" has them all. */
  waiting: Partial<Record<string, number>>
}

const TONES = { quiet: "text-ink-2", attention: "text-amber", alarm: "text-seal" } as const

const MarksContext = createContext<NavMarks | null>(null)

type LoaderProps = { eventId?: string; drawing: string; children: ReactNode }

/** Fetches the numbers of a menu after its page, because they ask every noun and run every check. */
export function MarksLoader({ eventId, drawing, children }: LoaderProps) {
  const marks = useBackground<NavMarks>(`/api/background/menu${eventId ? `?event=${eventId}` : ""}`, drawing)
  return <MarksContext.Provider value={marks}>{children}</MarksContext.Provider>
}

/** The numbers of some pages. A filled pill counts what waits for the user; plain text is any other count. */
export function Marks({ keys }: { keys: readonly MenuPage["key"][] }) {
  const t = useTranslations("shell")
  const marks = useContext(MarksContext)
  if (!marks) return null
  const counted = keys.includes("today") ? (["today"] as const) : keys
  const waiting = counted.reduce((sum, key) => sum + (marks.waiting[key] ?? 0), 0)
  const count = keys.map((key) => marks.counts[key]).find((found) => found && found.count > 0)
  return (
    <>
      {waiting > 0 ? (
        <span className="rounded-full bg-seal px-2 font-normal text-[13px] text-white leading-5">
          {waiting}
          <span className="sr-only"> {t("waiting")}</span>
        </span>
      ) : null}
      {count ? (
        <span className={`font-normal text-[13px] ${TONES[count.tone]}`}>
          {count.tone === "alarm" ? <span aria-hidden="true">●</span> : null}
          {count === marks.counts.notices ? t("unanswered", { count: count.count }) : count.count}
        </span>
      ) : null}
    </>
  )
}
