"use client"

import { type ReactNode, useEffect, useRef } from "react"
import { classNames } from "./class-names"
import { Link } from "./link"

export type Tab = { href: string; label: ReactNode; here: boolean }

/** Links to the pages about one subject. On a narrow screen they scroll sideways, with the current one in view. */
export function Tabs({ label, tabs }: { label: string; tabs: readonly Tab[] }) {
  const bar = useRef<HTMLElement>(null)
  const current = tabs.find(({ here }) => here)?.href
  useEffect(() => {
    const link = current && bar.current?.querySelector("[aria-current]")
    if (!bar.current || !link) return
    const frame = bar.current.getBoundingClientRect()
    const place = link.getBoundingClientRect()
    bar.current.scrollLeft += place.left - frame.left - (frame.width - place.width) / 2
  }, [current])
  return (
    <nav ref={bar} aria-label={label} className="no-print mb-3 flex gap-1 overflow-x-auto border-line border-b">
      {tabs.map(({ href, label: words, here }) => (
        <Link
          key={href}
          href={href}
          aria-current={here ? "page" : undefined}
          className={classNames(
            "whitespace-nowrap border-b-2 px-3 py-2 text-[15px] no-underline",
            here ? "border-seal font-semibold text-ink" : "border-transparent text-ink-2 hover:text-ink",
          )}
        >
          {words}
        </Link>
      ))}
    </nav>
  )
}
