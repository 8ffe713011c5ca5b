"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useSyncExternalStore } from "react"
import type { Scene } from "../scene"
import type { Hint } from "./judgement"
import { useFitWords } from "./use-fit-words"

type Props = { scene: Scene; roomId: string }

function hintNow({ scene, roomId }: Props): Hint | null {
  const inHand = scene.hand.get()
  return inHand && inHand.spot.roomId !== roomId ? scene.judgement.hint(inHand, roomId) : null
}

/** Pales a room's row or column while it is unsuitable for the dragged meeting. */
export function RowVeil(props: Props): ReactNode {
  const isUnfit = useSyncExternalStore(
    props.scene.hand.subscribe,
    () => (hintNow(props)?.verdict ?? "near") !== "near",
    () => false,
  )
  return isUnfit ? <span className="board-veil" /> : null
}

/**
 * Says while dragging why a room is unsuitable at that time, or which condition it misses slightly. It hangs on the room's name,
 * which stays in view: a sticky element of its own in every row would slow each frame.
 */
export function RowHint({ className, ...props }: Props & { className: string }): ReactNode {
  // Re-renders only when the hint changes, because equal hints are the same object.
  const hint = useSyncExternalStore(
    props.scene.hand.subscribe,
    () => hintNow(props),
    () => null,
  )
  return hint && <Said scene={props.scene} hint={hint} className={className} />
}

function Said({ scene, hint, className }: { scene: Scene; hint: Hint; className: string }): ReactNode {
  const t = useTranslations("board")
  const words = useFitWords(scene)
  const near = hint.verdict === "near"
  return (
    <span
      aria-hidden="true"
      className={`pointer-events-none absolute rounded-sm border border-line bg-white px-2 py-0.5 text-sm ${near ? "text-amber" : "text-ink-2"} ${className}`}
    >
      {t(near ? "fit.nearly" : "fit.unfit", { reasons: hint.against.map(words.against).join(t("fit.semicolon")) })}
    </span>
  )
}
