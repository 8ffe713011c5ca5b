"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { UndoButtons } from "@/components/core/undo/undo-buttons"
import type { Scene, View } from "./scene"
import type { Steps } from "./use-steps"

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
            {t(`board.help.${scene.layout}`)} {t("board.help.both")}
          </p>
        </details>
      ) : null}
    </div>
  )
}
