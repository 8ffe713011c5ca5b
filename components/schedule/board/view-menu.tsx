"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { More } from "@/components/ui/more"
import { type Layout, type Scene, VIEWS, type View } from "./scene"

/** The views of the schedule. A wide screen offers the day in both of its layouts. */
export function ViewMenu({ scene, view }: { scene: Scene; view: View }): ReactNode {
  const t = useTranslations("schedule")
  const entry = (next: View, layout?: Layout): ReactNode => {
    const isShown = next === view && (layout === undefined || layout === scene.layout)
    return (
      <button
        key={layout ?? next}
        type="button"
        aria-pressed={isShown}
        onClick={() => scene.show(scene.today.iso, next, layout)}
      >
        {t(`views.${layout ?? next}`)}
        {isShown ? (
          <span aria-hidden="true" className="ml-auto">
            ✓
          </span>
        ) : null}
      </button>
    )
  }
  return (
    <More label={t("view")}>
      {VIEWS.flatMap((next) =>
        next === "day" && !scene.narrow ? [entry(next, "calendar"), entry(next, "timeline")] : [entry(next)],
      )}
    </More>
  )
}
