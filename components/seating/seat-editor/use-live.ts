"use client"

import { useEffect, useState } from "react"
import { useLive as useNews } from "@/components/ui/live/use-live"
import { useSeatingWords } from "./use-words"

/** Changed seats stay marked for this long (milliseconds). */
const MARKED = 4000

/**
 * Live updates for several users (see components/ui/live): loads changes of others, marks their seats for a moment and
 * names the user. Own unsaved steps stay on top (use-steps.ts).
 */
export function useLive(
  eventId: string,
  { id: planId, cursor }: { id: string; cursor: string },
  { known, busy, foreign }: { known: number; busy: boolean; foreign: readonly string[] },
) {
  const { t } = useSeatingWords()
  const { news, present } = useNews<{ name: string; changes: number }>({
    address: `/api/events/${eventId}/seating/${planId}/revision`,
    seen: { revision: known, cursor },
    busy,
    words: (others) =>
      t("live.changed", {
        name: others[0]?.name ?? "",
        others: others.length - 1,
        count: others.reduce((sum, colleague) => sum + colleague.changes, 0),
      }),
  })
  const [flashed, setFlashed] = useState<readonly string[]>([])
  useEffect(() => {
    if (foreign.length === 0) return
    setFlashed(foreign)
    const timer = setTimeout(() => setFlashed([]), MARKED)
    return () => clearTimeout(timer)
  }, [foreign])
  return { flashed, news, present }
}
export type Live = ReturnType<typeof useLive>
