"use client"

import { useEffect, useMemo, useState } from "react"
import { startPolling } from "@/components/ui/live/polling"
import type { BoardNews } from "@/lib/day/attendance/queries/board"
import { withFeed } from "@/lib/day/attendance/rules/feed"
import { rollLines } from "@/lib/day/attendance/rules/tally"
import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import type { RegisterCopy } from "@/lib/day/attendance/schema/register"
import { BOARD_PAUSE } from "@/lib/day/attendance/schema/register"

/** Figures that are older are said to be (milliseconds). */
const STALE = 5000

/** The register of a meeting, kept up to date; null until it has arrived. `now` and `heardAt` are by the server's clock. */
export function useRegister({ eventId, meetingId }: MeetingInEvent) {
  const [heard, setHeard] = useState<{
    copy: RegisterCopy | null
    at: number
    local: number
    silent: readonly string[]
    state: BoardNews["state"]
  } | null>(null)
  const [local, setLocal] = useState(0)
  useEffect(() => {
    let copy: RegisterCopy | null = null
    const ticks = setInterval(() => setLocal(performance.now()), 1000)
    const ask = async (signal: AbortSignal) => {
      const response = await fetch(
        `/board/${eventId}/${meetingId}/news?stamp=${copy?.stamp ?? ""}&after=${copy?.after ?? 0}`,
        { signal },
      )
      const { feed, now, silent, state } = (await response.json()) as BoardNews
      copy = withFeed(copy, feed)
      setHeard({ copy, at: now, local: performance.now(), silent, state })
    }
    // No backing off: the board must be right again as soon as the network is.
    const stop = startPolling(BOARD_PAUSE, (signal) =>
      ask(signal)
        .catch(() => {})
        .then(() => true),
    )
    return () => {
      stop()
      clearInterval(ticks)
    }
  }, [eventId, meetingId])
  const copy = heard?.copy
  const lines = useMemo(() => (copy ? rollLines(copy.roll, copy.entries) : []), [copy])
  if (!heard || !copy) return null
  const age = Math.max(0, local - heard.local)
  return {
    roll: copy.roll,
    lines,
    silent: heard.silent,
    state: heard.state,
    heardAt: heard.at,
    now: heard.at + age,
    stale: age > STALE,
  }
}
export type LiveRegister = NonNullable<ReturnType<typeof useRegister>>
