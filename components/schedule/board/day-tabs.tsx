"use client"

import { useTranslations } from "next-intl"
import { useMemo } from "react"
import { classNames } from "@/components/ui/class-names"
import { More } from "@/components/ui/more"
import { blocksPublishing } from "@/lib/kernel/severity"
import type { Scene, View } from "./scene"

/** A longer event shows the selected day with its neighbours, and all days in a dropdown. */
const MOST_TABS = { wide: 4, narrow: 3 }

/** The days, marked if they have conflicts. A meeting can be dropped on a day. */
export function DayTabs({ scene, view }: { scene: Scene; view: View }) {
  const t = useTranslations("board")
  const { days, today, findings } = scene
  const troubled = useMemo(
    () =>
      new Set(
        findings
          .filter(blocksPublishing)
          .flatMap((finding) => days.find((day) => finding.from >= day.from && finding.from < day.to)?.iso ?? []),
      ),
    [findings, days],
  )
  const most = MOST_TABS[scene.narrow ? "narrow" : "wide"]
  const start = Math.max(0, Math.min(days.indexOf(today) - 1, days.length - most + 1))
  const shown = days.length > most ? days.slice(start, start + most - 1) : days
  return (
    <>
      <div className="relative max-w-full overflow-x-auto">
        <fieldset className="m-0 inline-flex min-w-0 rounded-md border border-line bg-white p-0">
          <legend className="sr-only">{t("days")}</legend>
          {shown.map((day) => (
            <button
              key={day.iso}
              type="button"
              data-day={day.iso}
              aria-pressed={day.iso === today.iso}
              onClick={() => scene.show(day.iso, view)}
              className={classNames(
                "min-h-8 whitespace-nowrap border-0 border-line border-r px-2 py-1.5 text-sm md:px-3 md:text-base first:rounded-l-md last:rounded-r-md last:border-r-0",
                day.iso === today.iso ? "bg-ink text-white" : "bg-transparent text-ink hover:bg-paper-2",
              )}
            >
              {day.label}
              {troubled.has(day.iso) ? (
                <span className={day.iso === today.iso ? "" : "text-seal"} title={t("troubled")}>
                  {" "}
                  ●<span className="sr-only">{t("troubled")}</span>
                </span>
              ) : null}
            </button>
          ))}
        </fieldset>
      </div>
      {shown.length < days.length ? (
        <More label={t("days")}>
          {days.map((day) => (
            <button key={day.iso} type="button" onClick={() => scene.show(day.iso, view)}>
              {troubled.has(day.iso) ? `${day.label} · ${t("troubled")}` : day.label}
            </button>
          ))}
        </More>
      ) : null}
    </>
  )
}
