"use client"

import { useTranslations } from "next-intl"
import { useMemo } from "react"
import { useLive as useLiveBoard } from "@/components/ui/live/use-live"
import type { HandStore } from "./hand/hand"

type Work = { name: string; meetings: { id: string; title: string }[] }

/** Live updates for several users (see components/ui/live). `fresh`: meetings that somebody else has just changed. */
export function useLive(
  eventId: string,
  seen: { revision: number; cursor: string },
  steps: { busy: boolean },
  hand: HandStore,
) {
  const t = useTranslations("board")
  const { news, present, others } = useLiveBoard<Work>({
    address: `/api/events/${eventId}/schedule/revision`,
    seen,
    busy: steps.busy,
    hold: hand,
    words: (all) => {
      const titles = all[0]?.meetings.slice(0, 2).map(({ title }) => t("touches.quoted", { title })) ?? []
      return t("live.changed", {
        name: all[0]?.name ?? "",
        others: all.length - 1,
        count: all.reduce((sum, { meetings }) => sum + meetings.length, 0),
        titles: titles.join(t("touches.comma")),
      })
    },
  })
  const fresh = useMemo(
    (): ReadonlySet<string> => new Set(others.flatMap(({ meetings }) => meetings.map(({ id }) => id))),
    [others],
  )
  return { news, present, fresh }
}
export type Live = ReturnType<typeof useLive>
