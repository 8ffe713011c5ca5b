"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { UndoButtons } from "@/components/core/undo/undo-buttons"
import { More } from "@/components/ui/more"
import { DayTabs } from "./day-tabs"
import { type Scene, VIEWS, type View } from "./scene"
import type { Live } from "./use-live"
import type { Steps } from "./use-steps"

/** View, day, and who else is working on the schedule. */
export function DeskToolbar({ scene, view, steps, live }: { scene: Scene; view: View; steps: Steps; live: Live }) {
  const t = useTranslations("schedule")
  const board = useTranslations("board")
  return (
    <div className="mb-3 flex flex-wrap items-center gap-3">
      <More label={`${t("view")} · ${t(`views.${view}`)}`}>
        {VIEWS.map((next) => (
          <button
            key={next}
            type="button"
            aria-pressed={next === view}
            onClick={() => scene.show(scene.today.iso, next)}
          >
            {t(`views.${next}`)}
          </button>
        ))}
      </More>
      {view === "day" || view === "people" ? <DayTabs scene={scene} view={view} /> : null}
      {steps.busy ? <span className="text-[13px] text-ink-2">{board("saving")}</span> : null}
      {live.news !== "" || live.present ? (
        <p role="status" className="m-0 text-[14px] text-amber">
          {live.news || board("live.present", { name: live.present ?? "" })}
        </p>
      ) : null}
    </div>
  )
}

/** Undo, redo and the instructions for the board. */
export function DeskFooter({ scene, view, steps }: { scene: Scene; view: View; steps: Steps }): ReactNode {
  const t = useTranslations("schedule")
  if (!scene.editable) return null
  return (
    <div className="mt-3 flex flex-wrap items-center gap-3">
      <UndoButtons history={steps.history} />
      {view === "day" && !scene.narrow ? (
        <details className="text-ink-2 text-sm">
          <summary className="py-1">{t("board.how")}</summary>
          <p id="board-help" className="m-0 max-w-5xl">
            {t("board.help")}
          </p>
        </details>
      ) : null}
    </div>
  )
}
