"use client"

import { useTranslations } from "next-intl"
import { SeatMap } from "@/components/seating/seat-map/seat-map"
import { Button } from "@/components/ui/button"
import { EmptyState, Panel } from "@/components/ui/panel"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { isDrawable } from "@/lib/core/venues/rules/hall-check"
import type { HallDescription } from "@/lib/core/venues/schema"

/** A hall with a floor plan is only shown here, because the form and its tools place things around one axis. */
export function PlacedHall({
  description,
  onUndo,
  onStartAgain,
}: {
  description: HallDescription
  onUndo: (() => void) | null
  onStartAgain: () => void
}) {
  const t = useTranslations("venues")
  return (
    <Panel
      title={t("hall.preview")}
      padded
      actions={
        <>
          <Button size="sm" disabled={!onUndo} onClick={() => onUndo?.()}>
            ↶ {t("edit.undo")}
          </Button>
          <Button size="sm" onClick={onStartAgain}>
            {t("hall.startAgain")}
          </Button>
        </>
      }
    >
      <p className="m-0 mb-3 text-ink-2">{t("hall.placedFreely")}</p>
      {isDrawable(description) ? (
        <SeatMap geometry={hallGeometry(description)} title={t("hall.preview")} />
      ) : (
        <EmptyState title={t("hall.notDrawn")} />
      )}
    </Panel>
  )
}
