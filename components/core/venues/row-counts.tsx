"use client"

import { useTranslations } from "next-intl"
import { rowCounts } from "@/lib/core/venues/rules/row-counts"
import type { HallGeometry } from "@/lib/core/venues/schema"

/** The number of seats in each row, beside the drawing. */
export function RowCounts({ geometry }: { geometry: HallGeometry }) {
  const t = useTranslations("venues")
  const sections = new Map<string, string[]>()
  for (const { section, ...count } of rowCounts(geometry))
    sections.set(section, [...(sections.get(section) ?? []), t("hall.rowCount", count)])
  return (
    <dl className="m-0 grid grid-cols-[auto_1fr] gap-x-3 gap-y-1 border-line-2 border-t px-4 py-2 text-[14px]">
      {[...sections].map(([section, counts]) => (
        <div key={section} className="contents">
          <dt className="text-ink-2">{section}</dt>
          <dd className="m-0 tabular-nums">{counts.join(" · ")}</dd>
        </div>
      ))}
    </dl>
  )
}
