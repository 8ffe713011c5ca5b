"use client"

import { useTranslations } from "next-intl"
import { useSyncExternalStore } from "react"
import type { Scene } from "../scene"
import type { Hint } from "./judgement"
import { useFitWords } from "./use-fit-words"

const nothing = (): Hint | null => null

/**
 * Shown in a room's row or column while dragging: why the room is unsuitable at that time, or which condition it misses slightly.
 */
export function RowHint({ scene, roomId, isColumn }: { scene: Scene; roomId: string; isColumn?: boolean }) {
  // Re-renders only when the hint changes, because equal hints are the same object.
  const hintNow = () => {
    const inHand = scene.hand.get()
    return inHand && inHand.spot.roomId !== roomId ? scene.judgement.hint(inHand, roomId) : null
  }
  const hint = useSyncExternalStore(scene.hand.subscribe, hintNow, nothing)
  return hint && <Said scene={scene} hint={hint} isColumn={isColumn} />
}

function Said({ scene, hint, isColumn }: { scene: Scene; hint: Hint; isColumn?: boolean }) {
  const t = useTranslations("board")
  const words = useFitWords(scene)
  const reasons = hint.against.map(words.against)
  const near = hint.verdict === "near"
  return (
    <div
      aria-hidden="true"
      className={`absolute inset-0 z-10 flex ${isColumn ? "items-start justify-center" : "items-center justify-end"}`}
      style={{ pointerEvents: "none" }}
    >
      {near ? null : <span className="absolute inset-0 bg-paper" style={{ opacity: isColumn ? 0.5 : 0.8 }} />}
      <span
        className={`sticky ${isColumn ? "top-16 mx-1 min-w-0 border border-line" : "right-2"} z-10 rounded-sm bg-white px-2 py-0.5 text-[13px] ${near ? "text-amber" : "text-ink-2"}`}
      >
        {t(near ? "fit.nearly" : "fit.unfit", { reasons: reasons.join(t("fit.semicolon")) })}
      </span>
    </div>
  )
}
