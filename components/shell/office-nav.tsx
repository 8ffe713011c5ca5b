"use client"

import { usePathname } from "next/navigation"
import { useTranslations } from "next-intl"
import { LinkButton } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { Link } from "@/components/ui/link"
import type { EventStage } from "@/lib/core/events/rules/stage"
import { helpAddress } from "./help-address"
import { Marks } from "./marks"
import { type MenuPage, pageAt } from "./menu"
import type { MenuEntry } from "./pages"

export type NavEvent = { shortTitle: string; days: string; stage: EventStage }

type Props = {
  pages: readonly MenuPage[]
  /** The event whose menu this is; undefined for the office's. */
  event?: NavEvent
  /** Gives each page an entry of its own, for those who have little else than settings. */
  flat: boolean
  /** The entries, in order. */
  menu: readonly MenuEntry[]
}

/** The menu of the office or of an event, with settings and help at its foot. */
export function OfficeNav({ pages, event, flat, menu }: Props) {
  const t = useTranslations("shell")
  const path = usePathname()
  const current = pageAt(pages, path)
  const entries = flat
    ? pages.map((page) => ({ name: t(`nav.${page.key}`), parts: [page] }))
    : menu.map((entry) => ({
        name: t(`entries.${entry}`),
        parts: pages.filter((page) => page.entry === entry),
      }))
  const change = pages.find(({ entry }) => entry === "change")
  const settings = flat ? [] : pages.filter(({ entry }) => entry === "settings")
  const foot = "flex min-h-7 items-center gap-1.5 px-2.5 text-[14px] no-underline hover:text-ink"
  return (
    <nav aria-label={t("nav.label")} className="flex flex-1 flex-col gap-0.5 overflow-y-auto">
      {event ? <EventCard event={event} /> : null}
      {entries.map(({ name, parts }) => {
        const isCurrent = current !== undefined && parts.includes(current)
        return parts[0] ? (
          <Link
            key={name}
            href={parts[0].href}
            aria-current={isCurrent ? "page" : undefined}
            className={classNames(
              "flex min-h-9 shrink-0 items-center gap-2 rounded-md px-2.5 text-[15px] text-ink no-underline",
              isCurrent ? "bg-paper font-semibold" : "hover:bg-paper-3",
            )}
            style={{ boxShadow: isCurrent ? "inset 2px 0 0 #b3261e" : undefined }}
          >
            <span className="min-w-0 flex-1">{name}</span>
            <Marks keys={parts.map(({ key }) => key)} />
          </Link>
        ) : null
      })}
      {change ? (
        <LinkButton href={change.href} aria-current={current === change ? "page" : undefined} className="mt-2 shrink-0">
          {t("entries.change")}
        </LinkButton>
      ) : null}
      <div className="mt-auto flex pt-2">
        {settings[0] ? (
          <Link
            href={settings[0].href}
            aria-current={current?.entry === "settings" ? "page" : undefined}
            className={classNames(foot, current?.entry === "settings" ? "font-semibold text-ink" : "text-ink-2")}
          >
            {t("entries.settings")}
            <Marks keys={settings.map(({ key }) => key)} />
          </Link>
        ) : null}
        <Link href={helpAddress(path)} className={classNames(foot, "text-ink-2")}>
          {t("help")}
        </Link>
      </div>
    </nav>
  )
}

/** The event that is open, and the way back to the office. */
function EventCard({ event }: { event: NavEvent }) {
  const t = useTranslations("shell")
  return (
    <Link
      href="/today"
      className="mb-2 block rounded-md border border-line bg-paper px-2.5 py-1.5 text-ink no-underline hover:bg-white"
    >
      <span className="flex items-center justify-between text-[13px] text-ink-2">
        {t("toOffice")}
        <Marks keys={["today"]} />
      </span>
      <span className="block font-semibold leading-snug">{event.shortTitle}</span>
      <span className="block text-[13px] text-ink-2">
        {event.days} <span className="whitespace-nowrap">{t(`stages.${event.stage}`)}</span>
      </span>
    </Link>
  )
}
