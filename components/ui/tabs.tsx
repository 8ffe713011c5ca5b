"use client"

import { type ReactNode, useEffect, useRef } from "react"
import { classNames } from "./class-names"
import { Link } from "./link"
import { More } from "./more"

export type Tab = { href: string; label: ReactNode; here: boolean }

const tabClass = (isCurrent: boolean): string =>
  classNames(
    "block whitespace-nowrap border-b-2 px-3 py-2 text-[15px] no-underline",
    isCurrent ? "border-seal font-semibold text-ink" : "border-transparent text-ink-2 hover:text-ink",
  )

const tabLink = (tab: Tab): ReactNode => (
  <Link key={tab.href} href={tab.href} aria-current={tab.here ? "page" : undefined} className={tabClass(tab.here)}>
    {tab.label}
  </Link>
)

/**
 * Links to the pages about one subject. On a narrow screen they scroll sideways, with the current one in view. With more than
 * `max` tabs, the last place in the row is a dropdown of the rest.
 */
export function Tabs({ label, tabs, max = tabs.length }: { label: string; tabs: readonly Tab[]; max?: number }) {
  const bar = useRef<HTMLDivElement>(null)
  const shown = tabs.length > max ? tabs.slice(0, max - 1) : tabs
  const rest = tabs.slice(shown.length)
  const currentOfRest = rest.find((tab) => tab.here)
  const current = tabs.find(({ here }) => here)?.href
  useEffect(() => {
    const link = current && bar.current?.querySelector("[aria-current]")
    if (!bar.current || !link) return
    const frame = bar.current.getBoundingClientRect()
    const place = link.getBoundingClientRect()
    bar.current.scrollLeft += place.left - frame.left - (frame.width - place.width) / 2
  }, [current])
  return (
    <nav aria-label={label} className="no-print mb-3 flex gap-1 border-line border-b">
      <div ref={bar} className="flex min-w-0 gap-1 overflow-x-auto">
        {shown.map(tabLink)}
      </div>
      {rest.length > 0 ? (
        <More label={currentOfRest?.label} className={tabClass(currentOfRest !== undefined)}>
          {rest.map(tabLink)}
        </More>
      ) : null}
    </nav>
  )
}
