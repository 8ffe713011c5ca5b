"use client"

import { useTranslations } from "next-intl"
import type { Scene } from "../scene"
import { isTimed } from "./spots"
import { useHand } from "./use-held"

/** The same information for screen readers: the new place, and whether it fits. */
export function HandWords({ scene, news }: { scene: Scene; news: string }) {
  const t = useTranslations("board")
  const inHand = useHand(scene.hand)
  let words = news
  if (inHand?.by === "keys" && inHand.spot !== null) {
    const { spot, meeting } = inHand
    const moved = spot.from !== meeting.from || spot.to !== meeting.to || spot.roomId !== meeting.roomId
    const findings = scene.judgement.findings(inHand)
    const verdict = findings.length === 0 ? t("fits") : findings.map(scene.words.finding).join(t("fit.semicolon"))
    if (!isTimed(spot)) words = t("spokenTray", { title: meeting.title })
    else if (moved)
      words = t("spoken", {
        title: meeting.title,
        room: scene.roomName(spot.roomId),
        from: scene.timeAt(spot.from),
        to: scene.timeAt(spot.to),
        verdict,
      })
  }
  return (
    <p className="sr-only" aria-live="polite" data-hand-words>
      {words}
    </p>
  )
}
