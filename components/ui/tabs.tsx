"use client"

import { createContext, type ReactNode, useContext, useEffect, useRef } from "react"
import { classNames } from "./class-names"
import { Link } from "./link"
import { More } from "./more"

type Tab = { href: string; label: ReactNode; here: boolean }
/** With more than `max` tabs, the last place in the row is a dropdown of the rest. */
type Row = { label: string; tabs: readonly Tab[]; max?: number }

const tabClass = (isCurrent: boolean): string =>
  classNames(
    "flex items-center gap-1.5 whitespace-nowrap border-b-2 px-3 py-2 text-[15px] no-underline",
    isCurrent ? "border-seal font-semibold text-ink" : "border-transparent text-ink-2 hover:text-ink",
  )

const tabLink = (tab: Tab): ReactNode => (
  <Link key={tab.href} href={tab.href} aria-current={tab.here ? "page" : undefined} className={tabClass(tab.here)}>
    {tab.label}
  </Link>
)

/** On a narrow screen the tabs scroll sideways, with the current one in view. */
function TabRow({ label, tabs, max = tabs.length }: Row): ReactNode {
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
    <nav aria-label={label} className="page-tabs no-print mb-4 flex gap-1 border-line border-b">
      {/* Without `relative`, hidden labels of tabs that are scrolled away would widen the page. */}
      <div ref={bar} className="relative flex min-w-0 gap-1 overflow-x-auto">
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

/** The views of a page that already has a row of tabs. They look like the other filters. */
const ViewRow = ({ label, tabs }: Row): ReactNode => (
  <nav aria-label={label} className="no-print mb-3 flex flex-wrap gap-1.5">
    {tabs.map(({ href, label: name, here }) => (
      <Link
        key={href}
        href={href}
        aria-current={here ? "page" : undefined}
        className={classNames(
          "inline-flex min-h-8 items-center gap-1.5 rounded-md border px-3 text-[14px] no-underline",
          here ? "border-ink bg-ink text-white" : "border-line bg-white text-ink hover:bg-paper-2",
        )}
      >
        {name}
      </Link>
    ))}
  </nav>
)

const SectionRow = createContext<Row | null>(null)

/** Gives the pages inside it a common row of tabs, which `PageHead` draws below the heading. */
export const TabSection = ({ row, children }: { row: Row | null; children: ReactNode }): ReactNode => (
  <SectionRow value={row}>{children}</SectionRow>
)

/** The tabs of the surrounding `TabSection`. */
export function SectionTabs(): ReactNode {
  const row = useContext(SectionRow)
  return row && <TabRow {...row} />
}

/** A page's own links to the pages about one subject. A page has one row of tabs, so inside a `TabSection` these are its views. */
export function Tabs(row: Row): ReactNode {
  return useContext(SectionRow) ? <ViewRow {...row} /> : <TabRow {...row} />
}
