"use client"

import { useTranslations } from "next-intl"
import { useSyncExternalStore } from "react"
import type { Scene } from "../scene"
import type { Hint } from "./judgement"
import { useFitWords } from "./use-fit-words"

const nothing = (): Hint | null => null

/**
 * Shown in a room's row while dragging: why the room is unsuitable at that time, or which condition it misses slightly.
 */
export function RowHint({ scene, roomId }: { scene: Scene; roomId: string }) {
  // Re-renders only when the hint changes, because equal hints are the same object.
  const hintNow = () => {
    const inHand = scene.hand.get()
    return inHand && inHand.spot.roomId !== roomId ? scene.judgement.hint(inHand, roomId) : null
  }
  const hint = useSyncExternalStore(scene.hand.subscribe, hintNow, nothing)
  return hint && <Said scene={scene} hint={hint} />
}

function Said({ scene, hint }: { scene: Scene; hint: Hint }) {
  const t = useTranslations("board")
  const words = useFitWords(scene)
  const reasons = hint.against.map(words.against)
  const near = hint.verdict === "near"
  return (
    <div
      aria-hidden="true"
      className="absolute inset-0 z-10 flex items-center justify-end"
      style={{ pointerEvents: "none" }}
    >
      {near ? null : <span className="absolute inset-0 bg-paper" style={{ opacity: 0.8 }} />}
      <span
        className={`sticky right-2 z-10 rounded-sm bg-white px-2 py-0.5 text-[13px] ${near ? "text-amber" : "text-ink-2"}`}
      >
        {t(near ? "fit.nearly" : "fit.unfit", { reasons: reasons.join(t("fit.semicolon")) })}
      </span>
    </div>
  )
}
